// Divides the planned invocations of destroy events among the objects of a resource instance.
#pragma once

#include <vector>

#include "runtime/plan/action_invocation.h"
#include "runtime/plan/change.h"

namespace pravo::runtime {

// The invocations for the object that `change` destroys, in their order. An instance has one copy of them for each of
// its objects, current or deposed; this removes one from `left`, a result of group_by_resource().
std::vector<const ActionInvocation*> take_destroy_sequence(InvocationsByResource& left, const InstanceChange& change);

}  // namespace pravo::runtime
