#include "runtime/exec/plan/recovery/comparison.h"

#include <algorithm>

#include "ir/value/json_codec.h"
#include "ir/value/with_elements.h"
#include "passes/analysis/secret_classifier.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/show/value_redactor.h"

namespace pravo::runtime {

namespace {

std::string difference_text(const Value& value, bool is_secret) {
  if (is_secret || any(value.deep_marks())) return "(sensitive value)";
  const Result<std::string> text = encode_json(value.unknown_as_null());
  return text.ok() && value.is_known() ? *text : "(known after apply)";
}

// The found and the configured value. The marks of a stranger's object are in another state.
std::pair<Value, Value> published_difference(const Str& name, const Value& found, const Value& configured) {
  const SecretFlow none;
  const PlanSecrets secrets{none, {}};
  const Value config = Value::object({{name, configured}});
  const auto [before, after] =
      ValueRedactor(secrets,
                    {.before = Value::object({{name, found}}), .after = config, .config = config, .is_foreign = true})
          .redact();
  return {before.element(0), after.element(0)};
}

}  // namespace

PlanInput input_for_existing(PlanInput create, const ImportKey& key, const InstanceObject* record) {
  create.import = key;
  create.refreshed.reset();
  create.refresh.recorded = record;
  create.refresh.refresh = true;
  create.refresh.source_type.clear();
  create.only_reads_changes = false;
  return create;
}

PlanOutput plan_for_comparison(provider::Provider& provider, PlanInput input) {
  // A create sends the ignored arguments too.
  input.options.ignore.clear();
  input.options.ignore_all = false;
  input.options.replace = ActionReason::None;
  return plan_object(provider, input);
}

std::vector<ArgumentDifference> argument_differences(const SchemaBlock& schema, const Value& config, const Value& found,
                                                     const PlanOutput& comparison, bool hides_found) {
  std::vector<ArgumentDifference> out;
  const Value given = with_private_marks(schema, config);
  const Value planned = with_schema_marks(schema, comparison.planned);
  for (const Str& name : schema.keys.all()) {
    const Value& argument = *given.find(name.view());
    const Value& wanted = *planned.find(name.view());
    const Value& actual = *found.find(name.view());
    const SchemaAttribute* attribute = schema.attribute(name.view());
    const bool replaces = std::ranges::any_of(
        comparison.replace_paths, [&](const Path& path) { return !path.empty() && path.front().name == name; });
    // An import leaves out the defaults and the timeouts, which only the provider uses.
    const bool is_local = (argument.is_null() && actual.is_null()) || name.view() == "timeouts" ||
                          (attribute != nullptr && attribute->computed_only());
    if (!replaces && (is_local || fits_plan(actual, wanted))) continue;
    // An attribute that is not configured may repeat any argument, as `tags_all` does.
    const bool is_secret = any((argument.is_null() ? config : argument).deep_marks() | wanted.deep_marks() |
                               actual.deep_marks() | config.marks() | found.marks());
    const auto [there, here] = published_difference(name, actual, wanted);
    out.push_back({std::string(name.view()), difference_text(here, is_secret),
                   difference_text(there, is_secret || hides_found), replaces});
  }
  return out;
}

std::string one_time_secret(const SchemaBlock& schema, const Value& config, const Value& found) {
  for (const SchemaAttribute& attribute : schema.attributes) {
    const Value* given = config.is_compound() ? config.find(attribute.name) : nullptr;
    const Value* read = found.is_compound() ? found.find(attribute.name) : nullptr;
    if (attribute.sensitive && attribute.computed && (given == nullptr || given->is_null()) &&
        (read == nullptr || is_unset(*read)))
      return attribute.name;
    // Within nested objects, any computed secret counts.
    if (attribute.nested && !one_time_secret(attribute.nested->block, {}, {}).empty()) return attribute.name;
  }
  for (const SchemaNestedBlock& nested : schema.blocks) {
    const bool is_used = !config.is_compound() || !is_unset(*config.find(nested.name));
    if (is_used && !one_time_secret(nested.block, {}, {}).empty()) return nested.name;
  }
  return {};
}

std::string write_only_echo(const SchemaBlock& schema, const Value& config, const Value& found) {
  std::string out;
  const Value given = config.without_deep_marks();
  with_schema_marks(schema, found).walk([&](std::span<const PathStep> path, const Value& part) {
    if (path.empty()) return true;
    const Value* argument = follow_path(given, path);
    if (is_unset(part) || (argument != nullptr && argument->equals_raw(part.without_deep_marks()))) return false;
    const std::string name(path.front().name.view());
    if (any(part.marks()) || schema.attribute(name + "_wo") != nullptr) out = name;
    return out.empty();
  });
  return out;
}

}  // namespace pravo::runtime
