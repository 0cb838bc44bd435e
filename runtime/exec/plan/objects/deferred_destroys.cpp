#include "runtime/exec/plan/objects/deferred_destroys.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

namespace pravo::runtime {

namespace {

DeferredChange describe_record(const StateResource& resource, const InstanceAddress& where) {
  DeferredChange change;
  change.address = where.to_string();
  change.is_instance = true;
  change.module = resource.address.module->text();
  change.type = resource.address.type;
  change.name = resource.address.name;
  if (const auto config = ProviderConfigAddress::parse(resource.provider)) change.provider = config->provider;
  return change;
}

// In a specification, an object that is no longer declared may match the address of a deferred one, such as `g[*]`.
NodeIndex deferred_pattern_of(const PlanParts& with, const ResourceAddress& address) {
  if (!with.has_paths || with.graph.find(address.name) != kNoNode) return kNoNode;
  for (const NodeIndex n : with.graph.matching(address.name))
    if (with.selection.deferred().has(n)) return n;
  return kNoNode;
}

}  // namespace

void list_deferred_destroys(const PlanParts& with, const Coverage& coverage, DestroyRules& rules,
                            Deferrals& deferrals) {
  if (deferrals.empty() || with.plan.mode != PlanMode::Normal) return;
  std::map<std::string, DeferredChange> listed;
  for (DeferredChange& change : std::exchange(deferrals.changes, {})) listed[change.address] = std::move(change);
  std::set<std::pair<InstanceAddress, std::string>> leaving;
  for (const InstanceChange& change : with.plan.changes)
    if (!change.deposed.empty()) leaving.emplace(change.address, change.deposed);
  const auto list = [&](const StateResource& resource, const InstanceAddress& where, const InstanceObject& object,
                        std::string_view why) {
    const bool forgets = rules.is_kept(resource.address) || rules.skips_destroy(resource.address, object);
    const auto [entry, is_new] = listed.try_emplace(where.to_string(), describe_record(resource, where));
    entry->second.action = forgets ? "forget" : "delete";
    if (is_new)
      entry->second.why = fmt::format(fmt::runtime(why), forgets ? "forgotten" : "destroyed");
    else if (entry->second.reason != DeferralReason::DeferredPrerequisite)
      entry->second.notes.push_back(fmt::format(fmt::runtime(why), forgets ? "forgotten" : "destroyed"));
  };
  // With -target or -exclude, an object may wait for a dependent that no round plans.
  const bool waits_for_rounds = !with.plan.is_limited();
  std::map<std::string, std::vector<std::string>> held;  // by block
  for (const StateResource* resource : with.plan.prior.address_order()) {
    if (resource->address.mode != ResourceMode::Managed) continue;
    const NodeIndex declared = coverage.declared_for(resource->address);
    for (const StateInstance& instance : resource->instances) {
      const InstanceAddress where{resource->address, instance.key};
      const NodeIndex pattern = coverage.is_claimed(instance) ? kNoNode : deferred_pattern_of(with, where.resource);
      const bool is_deferred = pattern != kNoNode || with.selection.deferred().has(declared, where);
      if (is_deferred && declared != kNoNode)
        held[with.graph.address(pattern != kNoNode ? pattern : declared)].push_back(where.to_string());
      if (instance.current && is_deferred && declared == kNoNode && with.selection.names(where))
        list(*resource, where, *instance.current, "it is no longer declared, and will be {} in a later round");
      if (is_deferred || !waits_for_rounds) continue;
      if (instance.current && coverage.is_postponed(where))
        list(*resource, where, *instance.current, "it will be {} once its deferred dependents are planned");
      for (const auto& [key, object] : instance.deposed)
        if (!leaving.contains({where, key}))
          list(*resource, where, object, "its deposed object will be {} once its deferred dependents are planned");
    }
  }
  for (const auto& [block, objects] : held)
    if (const auto entry = listed.find(block); entry != listed.end())
      entry->second.notes.push_back("a later round may change or destroy " + choices({}, objects));
  for (auto& [address, change] : listed) deferrals.changes.push_back(std::move(change));
}

}  // namespace pravo::runtime
