// A restored object may come back with another id. The kept instances that were given the old one still hold it.
#pragma once

#include <span>

#include "runtime/exec/core/value_tracer.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

struct RestoredObject {
  const InstanceChange* planned;  // as the plan has it
  Value now;
};

// After the walk: an error for each instance without a change whose argument comes from a value that is now another.
void refuse_stale_users(Interpreter& interpreter, const DependencyGraph& graph, const Plan& plan,
                        std::span<const RestoredObject> restored, Diagnostics& diags);

}  // namespace pravo::runtime
