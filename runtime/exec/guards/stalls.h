// Plans whose apply could not get to its end.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

void report_action_cycles(const FinishedPlan& with, Diagnostics& diags);
void refuse_idle_round(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
