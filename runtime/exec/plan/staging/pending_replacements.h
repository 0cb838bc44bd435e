// The replacements that a plan is asked or triggered to make, but does not.
#pragma once

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

// Those of deferred objects go to Deferrals::replacements, and the others are reported.
void account_for_replacements(const PlanOptions& options, const Order& order, Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
