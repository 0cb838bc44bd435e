// Finds the outputs of other roots that have changed since a plan was saved. It would write outdated ids, or destroy
// objects that are wanted again.
#pragma once

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

// Before the apply. It reads the states that a change of an object depends on, and warns of those that it cannot read.
void check_upstream_outputs(const RunContext& context, provider::Registry& providers, const Plan& plan,
                            Diagnostics& diags);

}  // namespace pravo::runtime
