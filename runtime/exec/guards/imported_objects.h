// Imports that harm their objects.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

void refuse_destroyed_imports(const FinishedPlan& with, Diagnostics& diags);
void report_changed_imports(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
