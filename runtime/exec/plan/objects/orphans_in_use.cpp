#include "runtime/exec/plan/objects/orphans_in_use.h"

#include <map>

#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/staging.h"
#include "ir/program/cue_addresses.h"
#include "runtime/exec/core/dependency_scope.h"
#include "runtime/exec/plan/parts/dependents.h"

namespace pravo::runtime {

namespace {

// Objects that are reported together, by resource and dependent.
using Findings = std::map<std::pair<std::string, std::string>, std::vector<std::string>>;

bool is_protected(const PlanParts& with, NodeIndex declared, const InstanceObject& object) {
  // As in DestroyRules, the record counts only while the specification has a protection that may cover the object.
  const Refactorings* settings = with.context.refactorings;
  const bool counts_record = settings != nullptr && (settings->modules[0].switchable_protection.valid() ||
                                                     !settings->modules[0].protections.empty());
  return (object.prevent_destroy && counts_record) ||
         (declared != kNoNode &&
          (with.graph.info(declared).prevent_destroy || with.graph.info(declared).prevent_destroy_if.valid()));
}

// Whether the protected object can follow shows only in a later round, when its dependency is gone.
void refuse_replacements_under_protected(const PlanParts& with, const Coverage& coverage) {
  Dependents protected_users;
  for (const StateResource* resource : with.plan.prior.address_order()) {
    const NodeIndex declared = coverage.declared_for(resource->address);
    for (const StateInstance& instance : resource->instances)
      if (const InstanceAddress where{resource->address, instance.key};
          instance.current && with.selection.deferred().has(declared, where) &&
          is_protected(with, declared, *instance.current))
        protected_users.add(where, *instance.current);
  }
  for (const InstanceChange& change : with.plan.changes) {
    const std::string user =
        change.action == Action::DeleteThenCreate ? protected_users.of(change.address.resource) : "";
    if (user.empty()) continue;
    with.diags
        .emit(with.graph.info(coverage.declared_for(change.address.resource)).range, diag::DeferralRefused, user,
              fmt::format("it has `prevent_destroy`, and this round would destroy its dependency `{}`",
                          change.address.to_string()))
        .address(change.address.to_string())
        .help(std::string("revert the change that replaces the dependency. Only if the protected object can follow it "
                          "in place, under the same key, set `create_before_destroy` on the dependency. Replacing it "
                          "with `-target` may delete the protected object too") +
              (with.has_paths ? ". The state records `prevent_destroy` until its removal has been applied" : ""));
  }
}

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
  if (is_staged) refuse_replacements_under_protected(with, coverage);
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
