// Refuses a saved plan that was made with outputs of another root which have changed since. It would write outdated
// ids, or destroy objects that are wanted again.
#pragma once

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

// Before the apply. It reads the states that a change of an object depends on. False after an error; a state that
// cannot be read gives a warning.
bool check_upstream_outputs(const RunContext& context, provider::Registry& providers, const Plan& plan,
                            Diagnostics& diags);

}  // namespace pravo::runtime
