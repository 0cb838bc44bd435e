// Refuses an apply that would destroy the dependents of an object, and then fail to destroy that one.
#pragma once

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

// Before any change. It starts the providers of such objects, and reads their contents. False after an error.
bool check_contents(const RunContext& context, provider::Registry& providers, const Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
