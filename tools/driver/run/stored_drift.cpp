#include "tools/driver/run/stored_drift.h"

#include <map>

#include "runtime/exec/core/declared_block.h"
#include "runtime/plan/equivalence.h"
#include "tools/driver/run/member_rules.h"

namespace pravo::driver {

namespace {

std::string stored_address(const runtime::InstanceChange& change) {
  return change.has_moved() ? change.previous_address : change.address.to_string();
}

bool plans_to_change(const runtime::InstanceChange& change, const std::string& attribute) {
  if (attribute.empty() || change.before.is_null()) return attribute.empty() && change.before.is_null();
  const Value* found = change.before.find(attribute);
  return found != nullptr && !runtime::equivalent(*found, *change.after.find(attribute));
}

}  // namespace

std::vector<DriftedObject> drifted_objects(const runtime::Plan& plan) {
  const runtime::DriftRecord& record = plan.prior.applies.drift;
  std::map<InstanceAddress, const runtime::InstanceChange*> drift;
  for (const runtime::InstanceChange& change : plan.drift)
    if (change.deposed.empty()) drift.emplace(change.address, &change);
  std::vector<DriftedObject> out;
  for (const runtime::InstanceChange& change : plan.changes) {
    const auto read = drift.find(change.address);
    const auto stored = record.empty() ? record.end() : record.find(stored_address(change));
    if (!change.after.is_compound() || (read == drift.end() && stored == record.end())) continue;
    out.push_back({&change, read == drift.end() ? nullptr : read->second,
                   stored == record.end() ? runtime::StoredDrift() : stored->second});
    std::erase_if(out.back().stored.attributes,
                  [&](const std::string& name) { return !plans_to_change(change, name); });
  }
  return out;
}

runtime::DriftRecord drift_to_record(const runtime::Plan& plan, const passes::DependencyGraph& graph,
                                     const std::string& directory) {
  runtime::DriftRecord out = plan.partial() ? plan.prior.applies.drift : runtime::DriftRecord();
  // A refresh accepts the drift of the objects that it is for.
  if (plan.mode != runtime::PlanMode::Normal) {
    std::erase_if(out, [&](const auto& entry) {
      const auto address = plan.addresses().parse_instance(entry.first);
      const auto has_it = [&](const TargetAddress& target) { return address && target.contains(*address); };
      return plan.targets.empty() ? std::ranges::none_of(plan.excludes, has_it)
                                  : std::ranges::any_of(plan.targets, has_it);
    });
    return out;
  }
  const std::vector<DriftedObject> objects = drifted_objects(plan);
  if (objects.empty()) return out;
  const MemberRules rules(directory, plan.prior);
  const ManagedMembers managed = rules.managed_in(plan.prior);
  for (const DriftedObject& object : objects) {
    const runtime::InstanceChange& change = *object.planned;
    runtime::StoredDrift& entry = out[change.address.to_string()] = {object.stored.attributes, {}};
    if (change.before.is_null()) entry.attributes = {""};
    const Value found = runtime::without_former_default_tags(object.recorded(), change.before);
    for (size_t i = 0; found.is_compound() && i < found.length(); ++i)
      if (runtime::overwrites_drift(object.recorded().element(i), found.element(i), change.after.element(i)))
        entry.attributes.emplace(found.key(i).view());
    const auto gained = [&](PreflightRule::Kind kind) {
      return rules.gained(kind, change.address.resource.type, object.recorded(), change.before, object.stored);
    };
    for (const Member& member : gained(PreflightRule::Kind::MustBeManaged))
      if (!managed.covers(member)) entry.members.insert(member.digest());
    // An owner that ignores changes keeps other people's members in its record, and its destroy would remove them.
    if (const passes::NodeIndex block = runtime::declared_block(graph, change.address.resource);
        block != passes::kNoNode && (graph.info(block).ignore_all_changes || !graph.info(block).ignore_changes.empty()))
      for (const Member& member : gained(PreflightRule::Kind::Owns)) entry.members.insert(member.digest());
  }
  return out;
}

}  // namespace pravo::driver
