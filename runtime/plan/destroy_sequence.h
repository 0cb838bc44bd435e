// Divides the planned invocations of destroy events among the objects of a resource instance.
#pragma once

#include <vector>

#include "runtime/plan/action_invocation.h"
#include "runtime/plan/change.h"

namespace pravo::runtime {

// The invocations for the object that `change` destroys, in their order. `groups` is a result of group_by_resource().
std::vector<const ActionInvocation*> destroy_sequence(const InvocationsByResource& groups,
                                                      const InstanceChange& change);

}  // namespace pravo::runtime
