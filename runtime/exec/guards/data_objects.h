// The destroys of objects that hold data or keys (docs/reference/safeguards.md#objects-that-hold-data).
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// Fills in ReviewRecord::data_destroys and `allowed_destroys`.
void record_destroys(Plan& plan, const PlanOptions& options);
// With `protect_data`.
void refuse_data_destroys(const FinishedPlan& with, Diagnostics& diags);
void report_unknown_data_types(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
