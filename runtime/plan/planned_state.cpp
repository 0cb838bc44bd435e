#include "runtime/plan/planned_state.h"

namespace pravo::runtime {

State planned_state(const Plan& plan) {
  State state = plan.prior.clone();
  for (const InstanceChange& change : plan.changes) {
    if (!change.deposed.empty()) continue;
    StateInstance& instance = state.get(change.address.resource, change.provider).get(change.address.key);
    if (change.action == Action::Delete || change.action == Action::Forget) {
      instance.current.reset();
    } else if (!change.after.is_null()) {
      InstanceObject& object = instance.current.emplace();
      object.schema_version = change.schema_version;
      object.value = change.after;
    }
  }
  return state;
}

}  // namespace pravo::runtime
