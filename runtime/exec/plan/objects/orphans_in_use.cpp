#include "runtime/exec/plan/objects/orphans_in_use.h"

#include <map>

#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "runtime/exec/core/dependency_scope.h"
#include "runtime/exec/plan/parts/dependents.h"

namespace pravo::runtime {

namespace {

// Objects that are reported together, by resource and dependent.
using Findings = std::map<std::pair<std::string, std::string>, std::vector<std::string>>;

}  // namespace

void remove_orphans_in_use(const PlanParts& with, Coverage& coverage, std::vector<Orphan>& proposed) {
  llvm::DenseSet<const InstanceObject*> leaving;
  std::unordered_map<std::string, std::vector<const Orphan*>> optional;  // by the names of their resources
  for (const Orphan& orphan : proposed) {
    leaving.insert(orphan.object);
    const ResourceAddress& resource = orphan.address.resource;
    // A superseded object makes way for its successor, as in a replacement.
    if (orphan.forget || coverage.is_targeted(orphan.address) ||
        (with.has_paths && !superseded_path(resource.name).empty()))
      continue;
    optional[resource.to_string()].push_back(&orphan);
    optional[in_any_instance(resource.static_text())].push_back(&orphan);
  }
  std::vector<const InstanceChange*> replacements;
  const bool is_staged = !with.plan.deferrals.empty();
  std::map<size_t, Orphan> replaced_last;  // by the index of the change; a later round can destroy them
  for (size_t i = 0; i < with.plan.changes.size(); ++i) {
    const InstanceChange& change = with.plan.changes[i];
    const InstanceObject* object =
        is_staged && change.action == Action::CreateThenDelete ? prior_object(with.plan, change) : nullptr;
    if (object != nullptr) {
      const Orphan& old = replaced_last[i] = {change.address, {}, nullptr, object};
      leaving.insert(object);
      optional[change.address.resource.to_string()].push_back(&old);
      optional[in_any_instance(change.address.resource.static_text())].push_back(&old);
    } else if (is_destroy(change.action) && !coverage.is_targeted(change.address)) {
      replacements.push_back(&change);
    }
  }
  if (optional.empty() && replacements.empty()) return;

  Dependents dependents;
  for (const StateResource* resource : with.plan.prior.address_order()) {
    if (resource->address.mode != ResourceMode::Managed) continue;
    for (const StateInstance& instance : resource->instances) {
      const InstanceAddress where{resource->address, instance.key};
      if (instance.current && !coverage.is_claimed(instance) && !leaving.contains(&*instance.current))
        dependents.add(where, *instance.current);
      for (const auto& [key, object] : instance.deposed)
        if (!leaving.contains(&object)) dependents.add(where, object);
    }
  }
  // An object that stays keeps its own dependencies in turn.
  for (std::vector<std::string> names = dependents.take_new(); !names.empty(); names = dependents.take_new())
    for (const std::string& name : names)
      if (const auto found = optional.find(name); found != optional.end())
        for (const Orphan* orphan : found->second)
          if (leaving.erase(orphan->object)) dependents.add(orphan->address, *orphan->object);

  for (const auto& [index, old] : replaced_last)
    if (!leaving.contains(old.object)) with.builder.keep_deposed(index);
  Findings kept;
  for (const Orphan& orphan : proposed) {
    if (leaving.contains(orphan.object)) continue;
    if (orphan.deposed.empty()) coverage.postpone(orphan.address);
    kept[{orphan.address.resource.static_text(), dependents.of(orphan.address.resource)}].push_back(
        orphan.address.to_string() + (orphan.deposed.empty() ? "" : " (deposed)"));
  }
  std::erase_if(proposed, [&](const Orphan& orphan) { return !leaving.contains(orphan.object); });
  for (const auto& [key, objects] : kept) {
    auto report = with.diags.emit({}, diag::DestroyPostponed, choices({}, objects), key.second);
    if (!with.plan.is_limited()) report.help("the round that plans the dependent destroys it");
  }

  Findings replaced;
  for (const InstanceChange* change : replacements)
    if (const std::string dependent = dependents.of(change->address.resource); !dependent.empty())
      replaced[{change->address.resource.static_text(), dependent}].push_back(change->address.to_string());
  for (const auto& [key, objects] : replaced) {
    auto report = with.diags.emit({}, diag::ReplacedInUse, choices({}, objects), key.second);
    if (!with.plan.is_limited())
      report.help(
          "until a later round it refers to a destroyed object, and if that is remote, its API may refuse the destroy; "
          "`create_before_destroy` avoids both");
  }
}

}  // namespace pravo::runtime
