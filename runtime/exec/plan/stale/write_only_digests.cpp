#include "runtime/exec/plan/stale/write_only_digests.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "ir/value/json_codec.h"
#include "runtime/exec/core/value_tracer.h"
#include "runtime/plan/rules.h"
#include "runtime/support/digest.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_view.h"

namespace pravo::runtime {

namespace {

constexpr size_t kDigestBytes = 16;

std::string shortened(const std::string& digest) { return to_hex(std::string_view(digest).substr(0, kDigestBytes)); }

std::optional<Str> text_to_digest(const std::optional<Value>& value) {
  if (!value || !value->is_wholly_known()) return std::nullopt;
  Result<Str> text = encode_json_str(value->without_deep_marks());
  if (!text.ok()) return std::nullopt;
  text->wipe_on_free();
  return *text;
}

// Null if the argument is not set.
const Value* given(const Value& config, const WriteOnlyArgument& argument) {
  const Value* value = follow_path(config, argument.path);
  return value == nullptr || value->is_null() ? nullptr : value;
}

// A public digest starts with the number of its withheld parts. If that differs, an input may only have been declared
// sensitive, or may not be known yet.
bool withhold_alike(std::string_view a, std::string_view b) {
  return !a.empty() && !b.empty() && a.substr(0, a.find(':')) == b.substr(0, b.find(':'));
}

std::string key_of(const RunContext& context) {
  const std::string given(context.environment.get(kWriteOnlyKeyVariable));
  return given.empty() && context.write_only_key ? context.write_only_key() : given;
}

}  // namespace

std::string name_in_record(std::span<const WriteOnlyArgument> all, size_t index) {
  const std::string name = argument_name(all[index].path);
  const auto earlier =
      std::ranges::count(all.first(index), name, [](const auto& one) { return argument_name(one.path); });
  return earlier == 0 ? name : fmt::format("{} {}", name, earlier);
}

std::string variable_digest(const RunContext& context, const RootVariable& variable) {
  const std::string key = hmac_sha256(key_of(context), fmt::format("variable {}", context.program.text(variable.name)));
  return fmt::format(
      "{} {}", shortened(hmac_sha256(key, "check")),
      shortened(hmac_sha256(hmac_sha256(key, "value"), text_to_digest(variable.value).value_or(Str()).view())));
}

const std::string& WriteOnlyDigests::key() {
  if (key_.empty()) key_ = key_of(with_.context);
  return key_;
}

const passes::SecretSources* WriteOnlyDigests::sources() {
  const RunContext& context = with_.context;
  if (!sources_ && context.secret_sources) {
    sources_.emplace(context.secret_sources());
    for (const auto& [name, file] : with_.plan.review.input_files)
      if (const NameId id = context.program.names->find(name); id.valid()) sources_->input_files[id] = file;
  }
  return sources_ ? &*sources_ : nullptr;
}

std::map<std::string, std::string> WriteOnlyDigests::input_files() {
  std::map<std::string, std::string> out;
  if (const passes::SecretSources* found = sources())
    for (const auto& [name, file] : found->input_files) out.emplace(with_.context.program.text(name), file);
  return out;
}

std::string WriteOnlyDigests::public_digest(const InstanceAddress& address, const Path& path) {
  if (sources() == nullptr) return {};
  if (!public_inputs_) public_inputs_.emplace(with_, sources());
  const std::optional<Value> outline = public_inputs_->argument(address, path);
  const std::optional<Str> text = text_to_digest(outline);
  if (!text || scalar_text(*outline) == kWithheldText) return {};
  // If no part is known to be the secret, any part may be.
  const size_t withheld = llvm::StringRef(text->view()).count(kWithheldText);
  return withheld == 0 ? "" : fmt::format("{}:{}", withheld, shortened(sha256(text->view())));
}

std::set<EphemeralOrigin> WriteOnlyDigests::origins_of(const InstanceAddress& address, const Path& path) const {
  const DependencyGraph& graph = with_.context.order->graph;
  const ValueRef at = find_in_walk(with_.interpreter, graph, address).instance;
  if (at.module == nullptr) return {EphemeralOrigin::Generated};
  std::set<EphemeralOrigin> out;
  const ValueRef config = config_of_instance(*at.module, at.instruction().payload, at.row);
  ValueTracer(with_.interpreter).trace(config, part_at(path), [&](const ValueTracer::Step& step) {
    const Inst& inst = step.value.instruction();
    // `terraform.applying` differs between a plan and its apply.
    if (inst.kind == OpKind::Meta || is_generated_anew(with_.context.program, inst))
      out.insert(EphemeralOrigin::Generated);
    if (inst.kind != OpKind::Ephemeral) return;
    const NodeIndex source = graph.resource(step.value.module->static_module, inst.payload);
    const ResourceInfo& info = graph.info(source);
    out.insert(is_generated_anew(with_, source) ? EphemeralOrigin::Generated
                                                : ephemeral_origin(with_.registry.schema(info.provider_address),
                                                                   with_.context.program.text(info.type)));
  });
  return out;
}

std::string WriteOnlyDigests::keyed_digest(const InstanceAddress& address, const Path& path, const Value& value,
                                           std::string_view salt) {
  if (key().empty()) return {};
  std::optional<Value> lasting = value;
  if (origins_of(address, path).contains(EphemeralOrigin::Generated)) {
    if (!lasting_inputs_) lasting_inputs_.emplace(with_, nullptr);
    lasting = lasting_inputs_->argument(address, path);
  }
  const std::optional<Str> text = text_to_digest(lasting);
  return text ? shortened(hmac_sha256(hmac_sha256(key(), fmt::format("value {}", salt)), text->view())) : "";
}

std::string WriteOnlyDigests::key_check(std::string_view salt) {
  return shortened(hmac_sha256(key(), fmt::format("check {}", salt)));
}

std::string WriteOnlyDigests::record(const InstanceChange& change, const SchemaBlock& schema, const Value& config,
                                     std::string_view earlier) {
  if (!schema.any_write_only || with_.context.test != nullptr) return {};
  const std::vector<WriteOnlyArgument> arguments = write_only_arguments(schema, config);
  std::vector<std::string> entries;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const std::string name = name_in_record(arguments, i);
    std::string entry;
    if (!sends(change, arguments[i])) {
      entry = remote::JsonView(earlier)[name].raw();
    } else if (const Value* value = given(config, arguments[i])) {
      // The salt hides which objects have one secret.
      const std::string salt = key().empty() ? "" : new_uuid();
      const std::string keyed = keyed_digest(change.address, arguments[i].path, *value, salt);
      const std::string open = public_digest(change.address, arguments[i].path);
      if (!keyed.empty())
        entry =
            format_text_fields({{"public", open}, {"salt", salt}, {"key_check", key_check(salt)}, {"keyed", keyed}});
      else if (!open.empty())
        entry = format_text_fields({{"public", open}});
    }
    if (!entry.empty()) entries.push_back(fmt::format("{}:{}", remote::json_string(name), entry));
  }
  return entries.empty() ? "" : fmt::format("{{{}}}", fmt::join(entries, ","));
}

DigestComparisons WriteOnlyDigests::compare(const InstanceAddress& address, const SchemaBlock& schema,
                                            const Value& config, std::string_view recorded) {
  DigestComparisons out;
  const std::vector<WriteOnlyArgument> arguments = write_only_arguments(schema, config);
  for (size_t i = 0; i < arguments.size() && with_.context.test == nullptr; ++i) {
    const Value* value = given(config, arguments[i]);
    if (value == nullptr) continue;
    const std::string name = name_in_record(arguments, i);
    const remote::JsonView entry = remote::JsonView(recorded)[name];
    const std::string salt = entry["salt"].text();
    const bool has_key = !key().empty() && entry["key_check"].text() == key_check(salt);
    const std::string keyed = has_key ? keyed_digest(address, arguments[i].path, *value, salt) : "";
    if (!keyed.empty() && keyed == entry["keyed"].text()) {
      out[name] = DigestComparison::Equal;
      continue;
    }
    const std::string open = public_digest(address, arguments[i].path);
    const bool is_comparable = withhold_alike(open, entry["public"].text());
    if (is_comparable && open != entry["public"].text())
      out[name] = DigestComparison::Differs;
    else if (!keyed.empty())
      out[name] = origins_of(address, arguments[i].path).contains(EphemeralOrigin::Unknown)
                      ? DigestComparison::MayDiffer
                      : DigestComparison::Differs;
    else if (!salt.empty() && !has_key)
      out[name] = DigestComparison::OtherKey;
    else if (!has_key && (!key().empty() || (!open.empty() && !is_comparable)))
      out[name] = DigestComparison::NoRecord;
  }
  return out;
}

}  // namespace pravo::runtime
