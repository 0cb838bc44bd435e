#include "runtime/plan/destroy_sequence.h"

namespace pravo::runtime {

std::vector<const ActionInvocation*> destroy_sequence(const InvocationsByResource& groups,
                                                      const InstanceChange& change) {
  if (groups.empty() || !is_destroy(change.action)) return {};
  const auto group = groups.find(change.address.to_string());
  if (group == groups.end()) return {};
  std::vector<const ActionInvocation*> sequence;
  for (const ActionInvocation* one : group->second)
    if (one->trigger->deposed == change.deposed) sequence.push_back(one);
  return sequence;
}

}  // namespace pravo::runtime
