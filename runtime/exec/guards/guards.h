// The passes over a finished plan. Each is a pure function from the plan to diagnostics.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// For a plan whose walk has found no error.
Diagnostics run_guards(const FinishedPlan& with);

// For `-strict`. A check that the apply repeats, or that could not be made, stays a warning.
void fail_preflight_warnings(const PlanOptions& options, Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
