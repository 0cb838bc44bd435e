#include "runtime/exec/plan/staging/endangered_objects.h"

#include <map>
#include <set>

#include <fmt/format.h>

#include "ir/diagnostics/staging.h"
#include "ir/program/language_traits.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/deferred_part.h"
#include "runtime/exec/core/dependency_scope.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

namespace {

using Changes = std::vector<const InstanceChange*>;

// Visits each current object that the plan leaves out, with the changes that destroy one of its dependencies first.
template <class Visit>
void visit_unplanned(const Plan& plan, const Visit& visit) {
  std::set<InstanceAddress> planned;
  std::multimap<std::string, const InstanceChange*> destroyed;  // by the names of dependency_scope.h
  for (const InstanceChange& change : plan.changes) {
    if (change.deposed.empty()) planned.insert(change.address);
    if (const ResourceAddress& resource = change.address.resource; change.action == Action::DeleteThenCreate)
      destroyed.insert({{resource.to_string(), &change}, {in_any_instance(resource.static_text()), &change}});
  }
  const auto lost_by = [&](const ModulePath& module, const DependencyList& dependencies) {
    Changes out;
    if (!dependencies) return out;
    for (const Str& name : *dependencies)
      for (auto [at, end] = destroyed.equal_range(scoped_dependency(module, name.view())); at != end; ++at)
        out.push_back(at->second);
    return out;
  };
  for (const StateResource* resource : plan.prior.address_order())
    for (const StateInstance& instance : resource->instances)
      if (resource->address.mode == ResourceMode::Managed && instance.current &&
          !planned.contains({resource->address, instance.key}))
        visit(*resource, instance, lost_by(*resource->address.module, instance.current->dependencies));
}

bool is_protected(const Round& round, NodeIndex declared, const InstanceObject& object) {
  // As in DestroyRules, the record counts only while the specification has a protection that may cover the object.
  const Refactorings* settings = round.refactorings;
  if (object.prevent_destroy && settings != nullptr &&
      (settings->modules[0].switchable_protection.valid() || !settings->modules[0].protections.empty()))
    return true;
  const ResourceInfo* info = declared == kNoNode ? nullptr : &round.order.graph.info(declared);
  return info != nullptr && (info->prevent_destroy || info->prevent_destroy_if.valid());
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
  const std::set<std::string> carried(plan.deferrals.replacements.begin(), plan.deferrals.replacements.end());
  std::vector<InstanceChange> out;
  visit_unplanned(plan, [&](const StateResource& resource, const StateInstance& instance, const Changes& lost) {
    if (!lost.empty() || carried.contains(InstanceAddress{resource.address, instance.key}.to_string()))
      out.push_back(assumed_replacement(resource, instance, schemas));
  });
  return out;
}

void refuse_replacements_under_protected(const Round& round, Diagnostics& diags) {
  const DependencyGraph& graph = round.order.graph;
  const DeferredPart part(round.order, round.plan.deferrals);
  std::map<const InstanceChange*, std::string> users;
  visit_unplanned(round.plan, [&](const StateResource& resource, const StateInstance& instance, const Changes& lost) {
    const InstanceAddress where{resource.address, instance.key};
    const NodeIndex declared = declared_block(graph, resource.address);
    if (part.has(declared, where) && is_protected(round, declared, *instance.current))
      for (const InstanceChange* change : lost)
        // Without a remote object nothing goes with it, unless its id is the key, which the next round then lacks.
        if (round.has_effects(declared_block(graph, change->address.resource)) ||
            where.to_string().find(fmt::format("\"{}\"", id_of(change->before))) != std::string::npos)
          users.emplace(change, where.to_string());
  });
  for (const auto& [change, user] : users) {
    const NodeIndex block = declared_block(graph, change->address.resource);
    const std::string address = change->address.to_string();
    diags
        .emit(graph.info(block).range, diag::DeferralRefused, user,
              fmt::format("it has `prevent_destroy`, and this round would destroy its dependency `{}`", address))
        .address(address)
        .help(std::string("revert the change that replaces the dependency. Only if the protected object can follow it "
                          "in place, under the same key, set `create_before_destroy` on the dependency. Replacing it "
                          "with `-target` may delete the protected object too") +
              (traits_of(round.plan.addresses()).path_addresses
                   ? ". The state records `prevent_destroy` until its removal has been applied"
                   : ""));
  }
}

}  // namespace pravo::runtime
