// The passes over a finished plan. Each is a pure function from the plan to hazards or diagnostics.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// For judge_hazards().
std::vector<Hazard> find_hazards(const FinishedPlan& with);
// The other findings, of a plan whose walk has found no error.
Diagnostics run_guards(const FinishedPlan& with);

// For a finding that concerns all that a plan destroys, such as a shared state.
std::vector<Hazard> hazards_of_destroys(const Plan& plan, const Diagnostic& finding, Hazard::Sign sign);

}  // namespace pravo::runtime
