// Plans the outputs of the root module.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

Step<> plan_output(const PlanParts& with, TaskId id);
// Those that only the state has.
void plan_removed_outputs(const PlanParts& with);

}  // namespace pravo::runtime
