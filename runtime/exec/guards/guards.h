// The passes over a finished plan. Each is a pure function from the plan to diagnostics.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// For a plan whose walk has found no error.
Diagnostics run_guards(const FinishedPlan& with);

}  // namespace pravo::runtime
