// Which addresses a plan covers. A record is claimed by a declared instance, left out of the plan, or an orphan.
#pragma once

#include <set>
#include <unordered_set>

#include <llvm/ADT/DenseSet.h>

#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/plan/verify.h"

namespace pravo::runtime {

class Coverage {
 public:
  explicit Coverage(const PlanParts& parts) : with_(parts) {}

  // Null if the state has none.
  const StateResource* record_of(const Task& task);
  // The resource that is declared at the address, or at the path of a superseded object; else kNoNode.
  NodeIndex declared_for(const ResourceAddress& address) const;

  void claim(const StateInstance& instance) { claimed_.insert(&instance); }
  bool is_claimed(const StateInstance& instance) const { return claimed_.contains(&instance); }
  bool includes(const InstanceAddress& recorded) const;
  // It may be asked once the resource is complete.
  bool is_orphan(const StateResource& resource, const StateInstance& instance) const {
    return !is_claimed(instance) && includes({resource.address, instance.key});
  }
  // Of an included instance. A target does not need the deposed objects of its dependencies gone.
  bool includes_deposed(const InstanceAddress& instance) const {
    return with_.plan.mode != PlanMode::Normal || with_.selection.names(instance);
  }
  bool includes_removed_outputs() const { return !with_.selection.active(); }

  // --- partial plans
  bool leaves_dependents() const { return with_.selection.active() && with_.plan.mode == PlanMode::Normal; }
  bool is_targeted(const InstanceAddress& address) const {
    return with_.selection.has_targets() && with_.selection.names(address);
  }
  // Whether an object that the plan leaves out records a dependency on the resource.
  bool is_used_outside(const ResourceAddress& resource);
  // The current object of an orphan stays for the sake of such a dependent.
  void postpone(const InstanceAddress& orphan) { postponed_.insert(orphan); }
  bool is_postponed(const InstanceAddress& orphan) const { return postponed_.contains(orphan); }

  // Checks that the finished plan has a change for all that it covers. `object_count` is as in PlanFacts.
  void verify(size_t object_count) const;

 private:
  const PlanParts& with_;
  llvm::DenseSet<const StateInstance*> claimed_;
  std::set<InstanceAddress> postponed_;
  std::vector<std::vector<const StateResource*>> state_of_;      // by module instance, resource
  std::optional<std::unordered_set<std::string>> used_outside_;  // by the names of dependency_scope.h
};

}  // namespace pravo::runtime
