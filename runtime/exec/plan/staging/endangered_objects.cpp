#include "runtime/exec/plan/staging/endangered_objects.h"

#include <algorithm>
#include <set>

#include "runtime/exec/core/dependency_scope.h"

namespace pravo::runtime {

namespace {

// By the names of dependency_scope.h.
std::set<std::string> resources_destroyed_first(const Plan& plan) {
  std::set<std::string> out;
  for (const InstanceChange& change : plan.changes)
    if (const ResourceAddress& resource = change.address.resource; change.action == Action::DeleteThenCreate)
      out.insert({resource.to_string(), in_any_instance(resource.static_text())});
  return out;
}

InstanceChange assumed_replacement(const StateResource& resource, const StateInstance& instance,
                                   RegistrySchemas& schemas) {
  InstanceChange change;
  change.address = {resource.address, instance.key};
  change.provider = resource.provider;
  change.action = Action::DeleteThenCreate;
  // The record has not been upgraded, so it may not fit the schema.
  if (const SchemaBlock* schema = schemas.find(resource))
    if (const Result<Value> value = decode_object(*instance.current, *schema); value.ok())
      change.before = change.after = *value;
  return change;
}

}  // namespace

std::vector<InstanceChange> endangered_objects(const Plan& plan, RegistrySchemas& schemas) {
  if (plan.deferrals.empty()) return {};
  std::set<InstanceAddress> planned;
  for (const InstanceChange& change : plan.changes)
    if (change.deposed.empty()) planned.insert(change.address);
  const std::set<std::string> destroyed = resources_destroyed_first(plan);
  const std::set<std::string> carried(plan.deferrals.replacements.begin(), plan.deferrals.replacements.end());
  std::vector<InstanceChange> out;
  for (const StateResource* resource : plan.prior.address_order()) {
    if (resource->address.mode != ResourceMode::Managed) continue;
    const auto is_destroyed = [&](const Str& dependency) {
      return destroyed.contains(scoped_dependency(*resource->address.module, dependency.view()));
    };
    for (const StateInstance& instance : resource->instances) {
      const InstanceAddress address{resource->address, instance.key};
      if (!instance.current || planned.contains(address)) continue;
      const DependencyList& dependencies = instance.current->dependencies;
      if (carried.contains(address.to_string()) || (dependencies && std::ranges::any_of(*dependencies, is_destroyed)))
        out.push_back(assumed_replacement(*resource, instance, schemas));
    }
  }
  return out;
}

}  // namespace pravo::runtime
