// Objects that leave the state because no block has their address.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

void report_forgotten(const FinishedPlan& with, Diagnostics& diags);
void report_module_keys(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
