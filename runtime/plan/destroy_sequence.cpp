#include "runtime/plan/destroy_sequence.h"

#include <tuple>
#include <utility>

namespace pravo::runtime {

std::vector<const ActionInvocation*> take_destroy_sequence(InvocationsByResource& left, const InstanceChange& change) {
  if (left.empty() || !is_destroy(change.action)) return {};
  const auto group = left.find(change.address.to_string());
  if (group == left.end()) return {};
  const auto place = [](const ActionInvocation* one) {
    return std::tuple(one->trigger->event, one->trigger->block, one->trigger->position);
  };
  std::vector<const ActionInvocation*> taken;
  for (const ActionInvocation* one : std::exchange(group->second, {}))
    (taken.empty() || place(taken.back()) != place(one) ? taken : group->second).push_back(one);
  return taken;
}

}  // namespace pravo::runtime
