#include "runtime/plan/plan_file.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <unistd.h>

#include "ir/base/encoding.h"
#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"
#include "ir/value/json_codec.h"
#include "runtime/plan/framing.h"
#include "runtime/plan/value_text.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

namespace {

// A record on a line of its own: {"kind":{...}}
class Record {
 public:
  Record(std::string& out, std::string_view kind) : out_(out) { out_.append("{\"").append(kind).append("\":{"); }
  Record(const Record&) = delete;
  Record& operator=(const Record&) = delete;
  ~Record() { out_ += "}}\n"; }

  std::string& raw(std::string_view name) {
    if (!first_) out_ += ',';
    first_ = false;
    return out_.append("\"").append(name).append("\":");
  }
  void text(std::string_view name, std::string_view value) {
    if (!value.empty()) append_json_string(raw(name), value, false);
  }
  void count(std::string_view name, uint64_t value) { raw(name) += std::to_string(value); }
  void flag(std::string_view name, bool value) {
    if (value) raw(name) += "true";
  }
  void value(std::string_view name, const Value& value) { append_value(raw(name), value); }
  void value_if_any(std::string_view name, const Value& value) {
    if (!value.is_null()) append_value(raw(name), value);
  }
  void texts(std::string_view name, const std::vector<std::string>& list) {
    if (!list.empty()) texts_or_none(name, list);
  }
  void text_map(std::string_view name, const std::map<std::string, std::string>& map) {
    if (map.empty()) return;
    std::string& out = raw(name) += '{';
    for (const auto& [key, text] : map) {
      append_json_string(out, key, false);
      append_json_string(out += ':', text, false);
      out += ',';
    }
    out.back() = '}';
  }
  template <class Texts>
  void texts_or_none(std::string_view name, const Texts& list) {
    std::string& out = raw(name);
    out += '[';
    for (size_t i = 0; i < list.size(); ++i) {
      if (i > 0) out += ',';
      append_json_string(out, list[i], false);
    }
    out += ']';
  }

 private:
  std::string& out_;
  bool first_ = true;
};

std::string_view mode_text(PlanMode mode) {
  switch (mode) {
    case PlanMode::Normal:
      return "normal";
    case PlanMode::Destroy:
      return "destroy";
    case PlanMode::RefreshOnly:
      return "refresh-only";
  }
  PRAVOC_UNREACHABLE();
}

void append_change(std::string& out, std::string_view kind, const InstanceChange& change) {
  Record record(out, kind);
  record.text("address", change.address.to_string());
  if (const ResourceAddress& resource = change.address.resource; traits_of(resource.module->syntax()).path_addresses) {
    record.text("type", resource.type);
    record.flag("data", resource.mode == ResourceMode::Data);
  }
  record.text("previous", change.previous_address);
  record.text("import", change.import.id);
  record.value_if_any("import_identity", change.import.identity);
  record.text("deposed", change.deposed);
  record.text("provider", change.provider + change.provider_key.to_string());
  record.text("action", action_text(change.action));
  record.text("reason", action_reason_text(change.reason));
  record.value("before", change.before);
  // What stays as it is need not be said twice.
  if (change.action != Action::NoOp) record.value("after", change.after);
  record.value_if_any("before_identity", change.before_identity);
  record.value_if_any("after_identity", change.after_identity);
  if (!change.replace_paths.empty()) {
    std::string& text = record.raw("replace");
    text += '[';
    for (size_t i = 0; i < change.replace_paths.size(); ++i) {
      if (i > 0) text += ',';
      append_path(text, change.replace_paths[i]);
    }
    text += ']';
  }
  if (!change.planned_private.empty()) record.text("private", to_base64(change.planned_private));
  if (change.computed) record.texts_or_none("computed", *change.computed);
  record.texts("write_only", change.write_only);
  record.text("cause", change.cause);
  record.flag("unread", change.unread);
  record.flag("keeps_deposed", change.keeps_deposed);
  record.texts("reread_after", change.reread.after);
  record.flag("reread_indirectly", change.reread.is_indirect);
  record.flag("reread_holds_data", change.reread.holds_data);
  std::map<std::string, std::string> hidden;
  for (const HiddenDifference& one : change.hidden_differences) hidden.emplace(one.argument, one.setting);
  record.text_map("hidden_differences", hidden);
  record.count("schema", change.schema_version);
}

void append_invocation(std::string& out, const ActionInvocation& invocation) {
  Record record(out, "invocation");
  record.text("address", invocation.address.to_string());
  record.text("provider", invocation.provider);
  record.value("config", invocation.config);
  if (!invocation.trigger) return;
  record.text("resource", invocation.trigger->resource.to_string());
  record.text("event", trigger_event_text(invocation.trigger->event));
  record.count("block", invocation.trigger->block);
  record.count("position", invocation.trigger->position);
  if (!invocation.trigger->deposed.empty()) record.text("deposed", invocation.trigger->deposed);
}

std::vector<std::string> texts(const std::vector<TargetAddress>& targets) {
  std::vector<std::string> out;
  for (const TargetAddress& target : targets) out.push_back(target.to_string());
  return out;
}

void append_files(std::string& out, const std::vector<PlannedFile>& files) {
  for (const PlannedFile& file : files) {
    out += &file == files.data() ? '[' : ',';
    out += "{\"path\":";
    append_json_string(out, file.path, false);
    out += ",\"pattern\":";
    append_json_string(out, file.pattern, false);
    out += ",\"names\":[";
    for (const std::string& name : file.names) {
      if (&name != file.names.data()) out += ',';
      append_json_string(out, name, false);
    }
    out += ']';
    out += fmt::format(R"(,"kind":{},"digest":"{}","sensitive":{}}})", static_cast<int>(file.kind), file.digest,
                       file.sensitive);
  }
  out += ']';
}

std::vector<std::string> relevant_texts(const std::vector<RelevantAttribute>& relevant) {
  std::vector<std::string> out;
  out.reserve(relevant.size());
  for (const auto& [resource, path] : relevant)
    out.push_back(fmt::format("{} {}", path.empty() ? std::string_view() : path.front().name.view(), resource));
  return out;
}

void append_deferrals(std::string& out, const Deferrals& deferrals) {
  if (deferrals.empty()) return;
  for (const DeferredChange& change : deferrals.changes) {
    Record record(out, "deferred");
    record.text("address", change.address);
    record.flag("instance", change.is_instance);
    record.text("action", change.action);
    record.text("module", change.module);
    record.text("type", change.type);
    record.text("name", change.name);
    record.text("provider", change.provider);
    record.text("reason", deferral_reason_text(change.reason));
    record.text("why", change.why);
    record.texts("notes", change.notes);
  }
  Record record(out, "deferrals");
  record.texts("blocks", deferrals.blocks);
  record.texts("modules", deferrals.modules);
  record.texts("instances", deferrals.instances);
  record.texts("outputs", deferrals.outputs);
  record.texts("replacements", deferrals.replacements);
}

// All but the last record.
void stream_records(const Plan& plan, StateSchemas& schemas, std::string_view entered, TextSink sink) {
  std::string out = fmt::format("{}{}}}\n", kMagic, kPlanVersion);
  {
    Record record(out, "plan");
    // It comes before every address.
    if (is_cue(plan.addresses())) record.text("language", kSpecificationLanguage);
    record.text("entered", entered);
    record.texts("tags", plan.tags);
    record.texts("changed_tags", plan.changed_tags);
    record.text("mode", mode_text(plan.mode));
    record.text("created", plan.created);
    record.text("workspace", plan.workspace);
    if (!plan.environment.empty()) record.text("environment", plan.environment);
    if (plan.dialect != Dialect::NotChosen) record.text("dialect", dialect_keyword(plan.dialect));
    if (plan.prior.one_line) record.flag("state_on_one_line", true);
    record.text("sources", plan.source_digest);
    record.text("backend", plan.backend_digest);
    record.text("local_state", plan.local_state);
    record.flag("backend_is_complete", plan.backend_is_complete);
    record.texts("targets", texts(plan.targets));
    record.texts("excludes", texts(plan.excludes));
    record.flag("ahead", plan.is_ahead);
    record.flag("errored", plan.errored);
    record.texts("ephemeral_given", plan.ephemeral_given);
    record.texts("hidden_outputs", plan.hidden_outputs);
    record.texts("same_endpoints", plan.same_endpoints);
    record.text_map("server_variables", plan.server_variables);
    record.text_map("server_arguments", plan.server_arguments);
    record.text_map("partly_sent", plan.partly_sent);
    record.texts("ephemeral_null", plan.ephemeral_null);
    record.texts("settled", std::vector<std::string>(plan.settled.begin(), plan.settled.end()));
    record.text_map("unfinished", plan.unfinished);
    if (plan.reading != ReadScope::All) {
      record.text("reading", plan.reading == ReadScope::Minimal ? "minimal" : "incremental");
      record.count("unread", plan.unread);
    }
    if (plan.review.redactions.is_present) append_review_record(record.raw("review"), plan.review);
    if (plan.relevant) record.texts_or_none("relevant", relevant_texts(*plan.relevant));
    if (!plan.files.empty()) append_files(record.raw("files"), plan.files);
    if (!plan.preflight.empty()) record.raw("preflight") += plan.preflight.json();
  }
  for (const auto& [address, release] : plan.providers) {
    Record record(out, "provider");
    record.text("address", address);
    record.text("version", release.version);
    record.texts("checksums", release.checksums);
  }
  for (const PlanVariable& variable : plan.variables) {
    Record record(out, "variable");
    record.text("name", variable.name);
    record.value("value", variable.value);
    record.count("source", static_cast<uint64_t>(variable.source));
    if (!variable.shown.equals_raw(variable.value)) record.value("shown", variable.shown);
  }
  for (const auto& [address, expansion] : plan.expansions) {
    Record record(out, "expansion");
    record.text("address", address);
    record.count("count", expansion.count);
    record.texts_or_none("keys", expansion.keys.all());
  }
  for (const InstanceChange& change : plan.changes) {
    append_change(out, "change", change);
    drain_if_full(out, sink);
  }
  for (const InstanceChange& change : plan.drift) {
    append_change(out, "drift", change);
    drain_if_full(out, sink);
  }
  append_deferrals(out, plan.deferrals);
  for (const ActionInvocation& invocation : plan.invocations) {
    append_invocation(out, invocation);
    drain_if_full(out, sink);
  }
  for (const OutputChange& change : plan.outputs) {
    Record record(out, "output");
    record.text("name", change.name);
    record.text("action", action_text(change.action));
    record.value("before", change.before);
    record.value("after", change.after);
    record.flag("sensitive", change.sensitive);
  }
  for (const CheckRecord& check : plan.checks) {
    drain_if_full(out, sink);
    Record record(out, "check");
    record.count("kind", static_cast<uint64_t>(check.kind));
    record.text("address", check.address);
    record.text("status", check_status_text(check.status));
    std::string& text = record.raw("objects");
    text += '[';
    for (size_t i = 0; i < check.objects.size(); ++i) {
      if (i > 0) text += ',';
      text += "{\"address\":";
      append_json_string(text, check.objects[i].address, false);
      text += fmt::format(",\"status\":\"{}\",\"messages\":[", check_status_text(check.objects[i].status));
      for (size_t m = 0; m < check.objects[i].messages.size(); ++m) {
        if (m > 0) text += ',';
        append_json_string(text, check.objects[i].messages[m], false);
      }
      text += "]}";
    }
    text += ']';
  }
  for (const auto& [module, names] : plan.module_outputs) {
    Record record(out, "module_outputs");
    record.text("module", module);
    record.texts("names", {names.begin(), names.end()});
  }
  for (const GeneratedConfig& generated : plan.generated) {
    Record record(out, "generated");
    record.text("address", generated.address);
    record.text("text", generated.text);
  }
  out += "{\"state\":";
  sink(out);
  stream_state(plan.prior, schemas, StateLayout::OneLine, sink);
  sink("}\n");
}

}  // namespace

bool write_plan(const Plan& plan, StateSchemas& schemas, const std::string& path, Diagnostics& diags,
                const Cipher* cipher, std::string_view entered) {
  WriteOptions options;
  options.durable = false;  // the digest tells a plan that was cut off, and another one is soon made
  auto text = [&](TextSink file) {
    Sha256 hash;
    stream_records(plan, schemas, entered, [&](std::string_view part) {
      hash.add(part);
      file(part);
    });
    file(last_record(hash.finish_hex()));
  };
  std::expected<void, FileError> written;
  if (cipher == nullptr) {
    written = stream_file_atomic(path, text, options);
  } else if (const Result<std::string> sealed = cipher->seal(whole_text(text), Cipher::Content::Other); !sealed.ok()) {
    diags.emit({}, diag::EncryptionFailed, path, sealed.error().message);
    return false;
  } else {
    written = write_file_atomic(path, *sealed, options);
  }
  if (!written) diags.emit({}, diag::PlanWriteFailed, written.error().what);
  return written.has_value();
}

void discard_plan(const std::string& path) {
  if (is_special_file(path)) return;
  std::string start(kMagic.size(), ' ');
  std::ifstream file(path);
  if (!file.read(start.data(), static_cast<std::streamsize>(start.size())) || !looks_like_plan(start)) return;
  // A link stays, for the next plan to be written through. A directory may keep its files; then the text goes.
  std::error_code ignored;
  if (::unlink(std::filesystem::canonical(path, ignored).c_str()) != 0 && ::truncate(path.c_str(), 0) != 0) return;
}

}  // namespace pravo::runtime
