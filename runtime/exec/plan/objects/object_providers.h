// Objects and the provider instances that they belong to. A declared instance follows its `provider` argument. Any
// other object is served by the recorded instance or not at all, since another one may be another account or region.
#pragma once

#include "runtime/exec/plan/moves/moves.h"
#include "runtime/exec/plan/parts/coverage.h"

namespace pravo::runtime {

class ObjectProviders {
 public:
  ObjectProviders(const PlanParts& parts, Coverage& coverage, Moves& moves)
      : with_(parts), coverage_(coverage), moves_(moves) {}

  // Records that the task's provider instance has the object now. `found`: its refresh found the object.
  void hand_over(TaskId task, const InstanceAddress& address, bool found);
  // Once all declared instances are planned.
  void check_left_behind();

  // kNoConfig if its block is gone.
  ConfigIndex of_orphan(const InstanceAddress& address, const std::string& recorded, const InstanceObject& object);
  // Fails if `for_each` no longer has that instance.
  Step<> require_instance(TaskId task, const InstanceAddress& orphan, ConfigIndex index);
  bool involves_keys(const InstanceObject& object, NodeIndex node) const;

 private:
  const PlanParts& with_;
  Coverage& coverage_;
  Moves& moves_;
  // Resources of the state that now use another provider block: the recorded one, and the configured one.
  std::unordered_map<const StateResource*, std::pair<std::string, ConfigIndex>> provider_changes_;
};

}  // namespace pravo::runtime
