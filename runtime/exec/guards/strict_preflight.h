// What `-strict` makes of the warnings of pre-flight checks.
#pragma once

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

// A check that the apply repeats, or that could not be made, stays a warning. So does an intended takeover.
void fail_preflight_warnings(const PlanOptions& options, Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
