// A specification computes with the arguments that it writes, and not with those that its objects have. The two can
// differ where a run leaves an object as it is, and an output must not publish such a value.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// Whether an output uses an argument that its object will not have after this run.
Step<bool> reads_unapplied_argument(const PlanParts& with, TaskId task, InstId output);

}  // namespace pravo::runtime
