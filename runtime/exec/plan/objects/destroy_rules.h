// What `lifecycle` and `removed` blocks say about destroying an object.
#pragma once

#include "runtime/exec/actions/action_planner.h"
#include "runtime/exec/plan/moves/moves.h"
#include "runtime/exec/plan/parts/coverage.h"

namespace pravo::runtime {

class DestroyRules {
 public:
  // `actions` is null if there are none.
  DestroyRules(const PlanParts& parts, const Coverage& coverage, const Moves& moves, ActionPlanner* actions)
      : with_(parts), coverage_(coverage), moves_(moves), actions_(actions) {}

  // Whether the state is only to forget an object, because of a `removed` block or of `destroy = false`.
  bool is_kept(const ResourceAddress& address);
  bool skips_destroy(const ResourceAddress& address, const InstanceObject& object);
  // Applies `prevent_destroy`, and plans the actions of the destroy. `declared` may be kNoNode.
  void check_destroy(const InstanceChange& change, NodeIndex declared);
  void report_protected(const ResourceInfo& info, const InstanceChange& change);

 private:
  void check_dropped_element(const InstanceChange& change);
  void check_recorded_protection(const InstanceChange& change);
  Step<> run_destroy_check(TaskId task, const InstanceChange& change);
  // Null if the configuration no longer has that instance.
  Step<ModuleInstance*> find_module(TaskId task, const ModulePath& path);

  const PlanParts& with_;
  const Coverage& coverage_;
  const Moves& moves_;
  ActionPlanner* actions_;
};

// For an object that is no longer declared.
std::string how_to_keep_undeclared(const InstanceAddress& address);

}  // namespace pravo::runtime
