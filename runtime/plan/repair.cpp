#include "runtime/plan/repair.h"

#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

Value config_for_restoring(const ResourceInfo& info, const SchemaBlock& schema, const InstanceChange& planned,
                           const Value& config) {
  const Value before = planned.before.without_deep_marks();
  const Value kept =
      info.ignore_all_changes ? before : ignore_changes(before, config.without_deep_marks(), info.ignore_changes);
  std::vector<Value> arguments(std::from_range, config.elements());
  for (size_t i = 0; i < arguments.size(); ++i) {
    // A nested block holds computed attributes, and an argument that is not set may conflict with one that is.
    const Value& value = *kept.find(config.key(i).view());
    if (schema.attribute(config.key(i).view()) != nullptr && !arguments[i].is_null() && !value.is_null() &&
        !value.equals_raw(arguments[i].without_deep_marks()))
      arguments[i] = with_sensitive_of(with_sensitive_of(value, arguments[i]), *planned.before.find(config.key(i)));
  }
  return Value::object(config.keys(), std::move(arguments)).with_marks(config.marks());
}

bool gives_planned_change(provider::Provider& provider, PlanInput input, const InstanceChange& planned) {
  RefreshOutput& seen = input.refreshed.emplace();
  seen.recorded = seen.current = planned.before.without_deep_marks();
  seen.private_data = input.refresh.recorded->private_data;
  seen.identity.value = planned.before_identity;
  const PlanOutput now = plan_object(provider, input);
  if (now.failed || is_replace(now.action)) return false;
  const SchemaBlock& schema = input.schema->block;
  const Value promised = without_placeholders(schema, planned.after.without_deep_marks(), input.config);
  return now.action == Action::NoOp || compatibility_faults(schema, promised, now.planned).empty();
}

}  // namespace pravo::runtime
