// Parses saved plans.
#include <fstream>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/sizes.h"
#include "ir/base/text_encoding.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"
#include "ir/value/json_codec.h"
#include "runtime/plan/framing.h"
#include "runtime/plan/plan_file.h"
#include "runtime/plan/value_text.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

bool looks_like_plan(std::string_view text) { return text.starts_with(kMagic); }

// Which is a ZIP archive.
bool is_plan_of_terraform(std::string_view text) { return text.starts_with("PK\x03\x04"); }

namespace {

class PlanParser {
 public:
  PlanParser(std::string_view text, std::string_view name, Diagnostics& diags)
      : text_(text), reader_(text), name_(name), diags_(diags) {}

  std::optional<Plan> run() {
    while (reader_.peek() != JsonReader::Token::End && !reader_.failed()) {
      read_members(reader_, [&](std::string_view kind) {
        if (kind == "pravo_plan") {
          read_count(reader_);  // checked before
        } else if (kind == "plan") {
          read_plan();
        } else if (kind == "provider") {
          read_provider();
        } else if (kind == "variable") {
          read_variable();
        } else if (kind == "expansion") {
          read_expansion();
        } else if (kind == "change") {
          read_change(plan_.changes);
        } else if (kind == "drift") {
          read_change(plan_.drift);
        } else if (kind == "deferred") {
          read_deferred_change();
        } else if (kind == "deferrals") {
          read_deferrals();
        } else if (kind == "invocation") {
          read_invocation();
        } else if (kind == "output") {
          read_output();
        } else if (kind == "check") {
          read_check();
        } else if (kind == "module_outputs") {
          read_module_outputs();
        } else if (kind == "generated") {
          GeneratedConfig& generated = plan_.generated.emplace_back();
          read_text_fields(reader_, {{"address", generated.address}, {"text", generated.text}});
        } else if (kind == "state") {
          read_state();
        } else if (kind == "end") {
          read_text(reader_);  // checked before
          ended_ = true;
        } else {
          reader_.fail("it has a record of an unknown kind");
        }
      });
    }
    if (!reader_.failed() && (!ended_ || !has_state_)) reader_.fail("it is truncated");
    if (!reader_.failed()) return std::move(plan_);
    if (!is_reported_) diags_.emit({}, diag::PlanDamaged, name_, reader_.error());
    return std::nullopt;
  }

 private:
  template <class T>
  T known(std::optional<T> value, std::string_view what) {
    if (value) return std::move(*value);
    reader_.fail(fmt::format("it has an unknown {}", what));
    return T{};
  }

  TargetAddress read_target() { return known(TargetAddress::parse(read_text(reader_), plan_.addresses()), "target"); }

  void read_texts(std::map<std::string, std::string>& out) {
    read_members(reader_, [&](std::string_view key) { out[std::string(key)] = read_text(reader_); });
  }

  void read_relevant(std::vector<RelevantAttribute>& relevant) {
    read_elements(reader_, [&] {
      const std::string text = read_text(reader_);  // ATTRIBUTE RESOURCE; no attribute stands for all
      const size_t space = text.find(' ');
      relevant.push_back({text.substr(space + 1), {}});
      if (space != 0) relevant.back().attribute.push_back(PathStep::attribute(Str(text.substr(0, space))));
    });
  }

  void read_plan() {
    read_members(reader_, [&](std::string_view key) {
      if (key == "language") {
        if (read_text(reader_) != kSpecificationLanguage) reader_.fail("it has an unknown language");
        plan_.prior.addresses = &cue_addresses();
      } else if (key == "tags") {
        read_elements(reader_, [&] { plan_.tags.push_back(read_text(reader_)); });
      } else if (key == "changed_tags") {
        read_elements(reader_, [&] { plan_.changed_tags.push_back(read_text(reader_)); });
      } else if (key == "relevant") {
        read_relevant(plan_.relevant.emplace());
      } else if (key == "mode") {
        std::string mode = read_text(reader_);
        plan_.mode = mode == "destroy"        ? PlanMode::Destroy
                     : mode == "refresh-only" ? PlanMode::RefreshOnly
                                              : PlanMode::Normal;
      } else if (key == "created") {
        plan_.created = read_text(reader_);
      } else if (key == "environment") {
        plan_.environment = read_text(reader_);
      } else if (key == "workspace") {
        plan_.workspace = read_text(reader_);
      } else if (key == "dialect") {
        plan_.dialect = parse_dialect(read_text(reader_)).value_or(Dialect::NotChosen);
      } else if (key == "state_on_one_line") {
        plan_.prior.one_line = read_flag(reader_);
      } else if (key == "sources") {
        const std::string digests = read_text(reader_);  // before version 6, also SOURCES@BACKEND
        plan_.source_digest = digests.substr(0, digests.find('@'));
      } else if (key == "backend") {
        plan_.backend_digest = read_text(reader_);
      } else if (key == "local_state") {
        plan_.local_state = read_text(reader_);
      } else if (key == "backend_is_complete") {
        plan_.backend_is_complete = read_flag(reader_);
      } else if (key == "targets") {
        read_elements(reader_, [&] { plan_.targets.push_back(read_target()); });
      } else if (key == "excludes") {
        read_elements(reader_, [&] { plan_.excludes.push_back(read_target()); });
      } else if (key == "ahead") {
        plan_.is_ahead = read_flag(reader_);
      } else if (key == "errored") {
        plan_.errored = read_flag(reader_);
      } else if (key == "ephemeral_given") {
        read_elements(reader_, [&] { plan_.ephemeral_given.push_back(read_text(reader_)); });
      } else if (key == "hidden_outputs") {
        read_elements(reader_, [&] { plan_.hidden_outputs.push_back(read_text(reader_)); });
      } else if (key == "same_endpoints") {
        read_elements(reader_, [&] { plan_.same_endpoints.push_back(read_text(reader_)); });
      } else if (key == "server_variables") {
        read_texts(plan_.server_variables);
      } else if (key == "server_arguments") {
        read_texts(plan_.server_arguments);
      } else if (key == "partly_sent") {
        read_texts(plan_.partly_sent);
      } else if (key == "unfinished") {
        read_texts(plan_.unfinished);
      } else if (key == "settled") {
        read_elements(reader_, [&] { plan_.settled.insert(read_text(reader_)); });
      } else if (key == "reading") {
        plan_.reading = read_text(reader_) == "minimal" ? ReadScope::Minimal : ReadScope::Incremental;
      } else if (key == "unread") {
        plan_.unread = read_count(reader_);
      } else if (key == "warnings") {  // the only findings of an old plan without `review`
        read_elements(reader_, [&] {
          const std::string text = read_text(reader_);  // ID MESSAGE
          const size_t space = text.find(' ');
          plan_.review.findings.push_back({text.substr(0, space), text.substr(space + 1)});
        });
      } else if (key == "review") {
        plan_.review = read_review_record(reader_, shapes_);
      } else if (key == "files") {
        read_elements(reader_, [&] { read_planned_file(); });
      } else if (key == "preflight") {
        read_preflight();
      } else if (key == "ephemeral_null") {
        read_elements(reader_, [&] { plan_.ephemeral_null.push_back(read_text(reader_)); });
      } else {
        reader_.skip_value();
      }
    });
  }

  void read_planned_file() {
    PlannedFile& file = plan_.files.emplace_back();
    read_members(reader_, [&](std::string_view key) {
      if (key == "kind") {
        const uint64_t kind = read_count(reader_);
        if (kind > static_cast<uint64_t>(PlannedFile::Kind::Listing)) reader_.fail("it has an unknown kind of file");
        file.kind = static_cast<PlannedFile::Kind>(kind);
      } else if (key == "path") {
        file.path = read_text(reader_);
      } else if (key == "pattern") {
        file.pattern = read_text(reader_);
      } else if (key == "names") {
        read_elements(reader_, [&] { file.names.push_back(read_text(reader_)); });
      } else if (key == "digest") {
        file.digest = read_text(reader_);
      } else if (key == "sensitive") {
        file.sensitive = read_flag(reader_);
      } else {
        reader_.skip_value();
      }
    });
  }

  void read_preflight() {
    read_members(reader_, [&](std::string_view key) {
      if (key == "mode") {
        const std::optional<PreflightMode> mode = find_preflight_mode(read_text(reader_));
        if (!mode) reader_.fail("it has an unknown pre-flight mode");
        plan_.preflight.mode = mode.value_or(PreflightMode::Off);
      } else if (key == "results") {
        read_elements(reader_, [&] { read_preflight_result(plan_.preflight.checks.emplace_back()); });
      } else if (key == "uncovered_types") {
        read_members(reader_, [&](std::string_view type) {
          size_t& creates = plan_.preflight.uncovered[std::string(type)];
          creates = to_size(read_count(reader_));
        });
      } else {
        reader_.skip_value();
      }
    });
  }

  void read_preflight_result(PreflightResult& result) {
    read_members(reader_, [&](std::string_view key) {
      if (key == "address") {
        result.address = read_text(reader_);
      } else if (key == "rule") {
        result.rule = read_text(reader_);
      } else if (key == "message") {
        result.message = read_text(reader_);
      } else if (key == "status") {
        const std::optional<PreflightStatus> status = find_preflight_status(read_text(reader_));
        if (!status) reader_.fail("it has an unknown pre-flight status");
        result.status = status.value_or(PreflightStatus::NotChecked);
      } else {
        reader_.skip_value();
      }
    });
  }

  void read_provider() {
    std::string address;
    provider::Release release;
    read_members(reader_, [&](std::string_view key) {
      if (key == "address")
        address = read_text(reader_);
      else if (key == "version")
        release.version = read_text(reader_);
      else if (key == "checksums")
        read_elements(reader_, [&] { release.checksums.push_back(read_text(reader_)); });
      else
        reader_.skip_value();
    });
    plan_.providers.emplace(std::move(address), std::move(release));
  }

  void read_variable() {
    PlanVariable variable;
    bool shown = false;
    read_members(reader_, [&](std::string_view key) {
      if (key == "name") {
        variable.name = read_text(reader_);
      } else if (key == "value") {
        variable.value = read_value(reader_, shapes_);
      } else if (key == "source") {
        variable.source = static_cast<PlanVariable::Source>(read_count(reader_));
      } else if (key == "shown") {
        variable.shown = read_value(reader_, shapes_);
        shown = true;
      } else {
        reader_.skip_value();
      }
    });
    if (!shown) variable.shown = variable.value;
    plan_.variables.push_back(std::move(variable));
  }

  void read_expansion() {
    std::string address;
    PlannedExpansion expansion;
    std::vector<Str> keys;
    read_members(reader_, [&](std::string_view key) {
      if (key == "address")
        address = read_text(reader_);
      else if (key == "count")
        expansion.count = static_cast<uint32_t>(read_count(reader_));
      else if (key == "keys")
        read_elements(reader_, [&] { keys.emplace_back(read_text(reader_)); });
      else
        reader_.skip_value();
    });
    expansion.keys = KeySet(std::move(keys));
    plan_.expansions.emplace(std::move(address), std::move(expansion));
  }

  void read_change(std::vector<InstanceChange>& changes) {
    InstanceChange change;
    bool has_after = false;
    read_members(reader_, [&](std::string_view key) {
      if (key == "address") {
        change.address = known(plan_.addresses().parse_instance(read_text(reader_)), "address");
      } else if (key == "type") {
        change.address.resource.type = read_text(reader_);
      } else if (key == "data") {
        if (read_flag(reader_)) change.address.resource.mode = ResourceMode::Data;
      } else if (key == "previous") {
        change.previous_address = read_text(reader_);
      } else if (key == "import") {
        change.import.id = read_text(reader_);
      } else if (key == "import_identity") {
        change.import.identity = read_value(reader_, shapes_);
      } else if (key == "before_identity") {
        change.before_identity = read_value(reader_, shapes_);
      } else if (key == "after_identity") {
        change.after_identity = read_value(reader_, shapes_);
      } else if (key == "deposed") {
        change.deposed = read_text(reader_);
      } else if (key == "provider") {
        change.provider = read_text(reader_);
        if (!traits_of(plan_.addresses()).path_providers) change.provider_key = take_provider_key(change.provider);
      } else if (key == "action") {
        change.action = known(find_action(read_text(reader_)), "action");
      } else if (key == "reason") {
        change.reason = known(find_action_reason(read_text(reader_)), "reason");
      } else if (key == "before") {
        change.before = read_value(reader_, shapes_);
      } else if (key == "after") {
        change.after = read_value(reader_, shapes_);
        has_after = true;
      } else if (key == "replace") {
        read_elements(reader_, [&] { change.replace_paths.push_back(read_path(reader_)); });
      } else if (key == "private") {
        change.planned_private = known(decode_base64(read_text(reader_)), "encoding").view();
      } else if (key == "computed") {
        change.computed.emplace();
        read_elements(reader_, [&] { change.computed->emplace_back(read_text(reader_)); });
      } else if (key == "cause") {
        change.cause = read_text(reader_);
      } else if (key == "write_only") {
        read_elements(reader_, [&] { change.write_only.emplace_back(read_text(reader_)); });
      } else if (key == "unread") {
        change.unread = read_flag(reader_);
      } else if (key == "keeps_deposed") {
        change.keeps_deposed = read_flag(reader_);
      } else if (key == "reread_after") {
        read_elements(reader_, [&] { change.reread.after.push_back(read_text(reader_)); });
      } else if (key == "reread_indirectly" || key == "reread_holds_data") {
        (key == "reread_indirectly" ? change.reread.is_indirect : change.reread.holds_data) = read_flag(reader_);
      } else if (key == "hidden_differences") {
        read_members(reader_, [&](std::string_view argument) {
          change.hidden_differences.push_back({std::string(argument), read_text(reader_)});
        });
      } else if (key == "schema") {
        change.schema_version = read_count(reader_);
      } else {
        reader_.skip_value();
      }
    });
    if (!has_after) change.after = change.before;
    share_module(change.address.resource);
    changes.push_back(std::move(change));
  }

  void read_deferred_change() {
    DeferredChange& change = plan_.deferrals.changes.emplace_back();
    const std::map<std::string_view, std::string*> texts{
        {"address", &change.address},   {"module", &change.module}, {"type", &change.type},    {"name", &change.name},
        {"provider", &change.provider}, {"why", &change.why},       {"action", &change.action}};
    read_members(reader_, [&](std::string_view key) {
      if (const auto text = texts.find(key); text != texts.end())
        *text->second = read_text(reader_);
      else if (key == "instance")
        change.is_instance = read_flag(reader_);
      else if (key == "reason")
        change.reason = known(find_deferral_reason(read_text(reader_)), "reason");
      else if (key == "notes")
        read_elements(reader_, [&] { change.notes.push_back(read_text(reader_)); });
      else
        reader_.skip_value();
    });
  }

  void read_deferrals() {
    Deferrals& all = plan_.deferrals;
    const std::map<std::string_view, std::vector<std::string>*> lists{{"blocks", &all.blocks},
                                                                      {"modules", &all.modules},
                                                                      {"instances", &all.instances},
                                                                      {"outputs", &all.outputs},
                                                                      {"replacements", &all.replacements}};
    read_members(reader_, [&](std::string_view key) {
      if (const auto list = lists.find(key); list != lists.end())
        read_elements(reader_, [&] { list->second->push_back(read_text(reader_)); });
      else
        reader_.skip_value();
    });
  }

  void read_invocation() {
    ActionInvocation& invocation = plan_.invocations.emplace_back();
    const auto trigger = [&]() -> LifecycleTrigger& {
      return invocation.trigger ? *invocation.trigger : invocation.trigger.emplace();
    };
    read_members(reader_, [&](std::string_view key) {
      if (key == "address")
        invocation.address = known(plan_.addresses().parse_instance(read_text(reader_)), "address");
      else if (key == "provider")
        invocation.provider = read_text(reader_);
      else if (key == "config")
        invocation.config = read_value(reader_, shapes_);
      else if (key == "resource")
        trigger().resource = known(plan_.addresses().parse_instance(read_text(reader_)), "address");
      else if (key == "event")
        trigger().event = known(find_trigger_event(read_text(reader_)), "event");
      else if (key == "block")
        trigger().block = static_cast<uint32_t>(read_count(reader_));
      else if (key == "position")
        trigger().position = static_cast<uint32_t>(read_count(reader_));
      else if (key == "deposed")
        trigger().deposed = read_text(reader_);
      else
        reader_.skip_value();
    });
  }

  // Changes of one module share its path, which makes comparing them cheap.
  void share_module(ResourceAddress& address) {
    if (!plan_.changes.empty() && *plan_.changes.back().address.resource.module == *address.module)
      address.module = plan_.changes.back().address.resource.module;
  }

  void read_output() {
    OutputChange change;
    read_members(reader_, [&](std::string_view key) {
      if (key == "name")
        change.name = read_text(reader_);
      else if (key == "action")
        change.action = known(find_action(read_text(reader_)), "action");
      else if (key == "before")
        change.before = read_value(reader_, shapes_);
      else if (key == "after")
        change.after = read_value(reader_, shapes_);
      else if (key == "sensitive")
        change.sensitive = read_flag(reader_);
      else
        reader_.skip_value();
    });
    plan_.outputs.push_back(std::move(change));
  }

  CheckStatus read_status() {
    std::string text = read_text(reader_);
    for (CheckStatus status : {CheckStatus::Pass, CheckStatus::Fail, CheckStatus::Error})
      if (check_status_text(status) == text) return status;
    return CheckStatus::Unknown;
  }

  void read_check() {
    CheckRecord check;
    read_members(reader_, [&](std::string_view key) {
      if (key == "kind") {
        uint64_t kind = read_count(reader_);
        if (kind > static_cast<uint64_t>(CheckKind::Variable)) reader_.fail("it has an unknown kind of check");
        check.kind = static_cast<CheckKind>(kind);
      } else if (key == "address") {
        check.address = read_text(reader_);
      } else if (key == "status") {
        check.status = read_status();
      } else if (key == "objects") {
        read_elements(reader_, [&] {
          CheckObject object;
          read_members(reader_, [&](std::string_view field) {
            if (field == "address")
              object.address = read_text(reader_);
            else if (field == "status")
              object.status = read_status();
            else if (field == "messages")
              read_elements(reader_, [&] { object.messages.push_back(read_text(reader_)); });
            else
              reader_.skip_value();
          });
          check.objects.push_back(std::move(object));
        });
      } else {
        reader_.skip_value();
      }
    });
    plan_.checks.push_back(std::move(check));
  }

  void read_module_outputs() {
    std::string module;
    std::set<std::string> names;
    read_members(reader_, [&](std::string_view key) {
      if (key == "module")
        module = read_text(reader_);
      else if (key == "names")
        read_elements(reader_, [&] { names.insert(read_text(reader_)); });
      else
        reader_.skip_value();
    });
    plan_.module_outputs.emplace(std::move(module), std::move(names));
  }

  void read_state() {
    std::string_view raw = read_raw(reader_, text_);
    if (reader_.failed()) return;
    std::optional<State> state = parse_state(raw, name_, diags_, plan_.addresses());
    if (!state) {
      is_reported_ = true;
      reader_.fail("its state is corrupt");
      return;
    }
    state->one_line = plan_.prior.one_line;  // a plan has every state on one line
    plan_.prior = std::move(*state);
    has_state_ = true;
  }

  std::string_view text_;
  JsonReader reader_;
  std::string_view name_;
  Diagnostics& diags_;
  KnownShapes shapes_;
  Plan plan_;
  bool has_state_ = false;
  bool ended_ = false;
  bool is_reported_ = false;
};

}  // namespace

PlanOrigin origin_of_plan(const std::string& path) {
  // A pipe can be read only once.
  if (path.empty() || is_special_file(path)) return {};
  std::ifstream file(path);
  std::string line(kMagic.size(), ' ');
  if (!file.read(line.data(), static_cast<std::streamsize>(line.size())) || !looks_like_plan(line) ||
      !std::getline(file, line) || !std::getline(file, line))
    return {};
  PlanOrigin out;
  JsonReader reader(line);
  read_members(reader, [&](std::string_view) {
    read_members(reader, [&](std::string_view key) {
      if (key == "entered")
        out.entered = read_text(reader);
      else if (key == "review")
        read_text_fields(reader, {{"root", out.root}});
      else
        reader.skip_value();
    });
  });
  return out;
}

std::optional<Plan> parse_plan(std::string_view text, std::string_view name, Diagnostics& diags, uint64_t oldest) {
  constexpr std::string_view kCopyUnchanged = "copy a saved plan as a binary file, or plan again";
  if (!looks_like_plan(text)) {
    if (is_plan_of_terraform(text) && text.find("tfconfig/") == std::string_view::npos)
      diags.emit({}, diag::PlanDamaged, name, "it is a zip archive").help("unpack it, and name the file that it holds");
    else if (is_plan_of_terraform(text))
      diags.emit({}, diag::PlanDamaged, name, "it appears to be a Terraform plan file")
          .help(
              "use it with `terraform show` or `terraform apply`, or create a pravoc plan with `pravoc plan "
              "-out=FILE`");
    else
      diags.emit({}, diag::PlanDamaged, name, "it does not start with a plan header" + encoding_note(text));
    return std::nullopt;
  }
  // A file of a future version may look different from here on, so the version is checked before the digest.
  JsonReader header(text.substr(kMagic.size()));
  if (const uint64_t version = read_count(header); !header.failed() && (version < oldest || version > kPlanVersion)) {
    diags.emit({}, diag::PlanVersion, name, version, kPlanVersion);
    return std::nullopt;
  }
  if (const size_t end = text.rfind(kEnd);
      end == std::string_view::npos || text.substr(end) != last_record(sha256_hex(text.substr(0, end)))) {
    if (text.find('\r') != std::string_view::npos)
      diags.emit({}, diag::PlanDamaged, name, "its line endings were converted to CRLF or CR")
          .help(std::string(kCopyUnchanged));
    else
      diags.emit({}, diag::PlanDamaged, name, "its checksum does not match its contents");
    return std::nullopt;
  }
  return PlanParser(text, name, diags).run();
}

}  // namespace pravo::runtime
