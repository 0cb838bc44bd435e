// `prevent_destroy` outlives its block (docs/decisions/recorded-protection.md).
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

void report_protected_destroys(const FinishedPlan& with, Diagnostics& diags);
void report_protected_contents(const FinishedPlan& with, Diagnostics& diags);
void report_unused_allowances(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
