// Moves that are missing or point at nothing, so that the plan destroys what they were to keep.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

void report_unmatched_moves(const FinishedPlan& with, Diagnostics& diags);

// Without `-strict`, the proposal is the warning.
void refuse_missing_moves(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
