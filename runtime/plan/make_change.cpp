#include "runtime/plan/make_change.h"

#include <utility>

#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

InstanceChange make_change(const ResourceInfo& info, const Schema& type, const InstanceObject* record,
                           const Value& before, const Value& config, const PlanOutput& answer) {
  const SchemaBlock& block = type.block;
  InstanceChange change;
  change.import = answer.import;
  const bool skips = info.skip_destroy || (record != nullptr && record->skip_destroy);
  change.action = skips && is_replace(answer.action) ? Action::ForgetThenCreate : answer.action;
  change.reason = answer.reason;
  change.before = info.stores ? with_former_store_marked(before, answer.planned) : before;
  change.after = with_sensitive_of(answer.planned, config);
  if (!is_replace(change.action)) change.after = with_ignored_marks(std::move(change.after), before, info);
  change.after = with_schema_marks(block, std::move(change.after));
  change.before_identity = answer.refreshed.identity.value;
  change.after_identity = answer.planned_identity;
  change.replace_paths = answer.replace_paths;
  change.planned_private = answer.planned_private;
  change.schema_version = type.version;
  // The mark of a value that is not stored is worth no update.
  if (change.action == Action::NoOp && block.any_write_only &&
      without_write_only(block, before).equals_raw(without_write_only(block, change.after)))
    change.after = before;
  // What is sensitive now and was not (or the other way round) is recorded, though nothing else happens.
  if (change.action == Action::NoOp && !change.before.equals_raw(change.after)) change.action = Action::Update;
  if (change.action == Action::NoOp) change.before = change.after;  // one copy is enough
  change.unread = answer.unread;
  for (size_t i = 0; config.is_keyed() && i < config.length(); ++i)
    if (const Value& value = config.element(i); value.is_compound() && !value.is_keyed() && value.length() > 0 &&
                                                !has_ignored_changes(info, config.key(i).view()))
      change.filled.push_back(config.key(i));
  return change;
}

InstanceChange make_drift(InstanceAddress address, std::string provider, const Schema& type, Value recorded,
                          Value found) {
  InstanceChange change;
  change.address = std::move(address);
  change.provider = std::move(provider);
  change.action = found.is_null() ? Action::Delete : recorded.equals_raw(found) ? Action::NoOp : Action::Update;
  change.before = std::move(recorded);
  change.after = std::move(found);
  change.schema_version = type.version;
  return change;
}

OutputChange make_output_change(std::string name, const StateOutput* recorded, Value after, bool sensitive) {
  if (recorded == nullptr)
    return {std::move(name), after.is_null() ? Action::NoOp : Action::Create, {}, after, sensitive};
  Value before = recorded->value.without_deep_marks();
  const bool same = after.is_wholly_known() && before.equals_raw(after) && recorded->sensitive == sensitive;
  return {std::move(name), same ? Action::NoOp : Action::Update, std::move(before), std::move(after),
          sensitive || recorded->sensitive};
}

}  // namespace pravo::runtime
