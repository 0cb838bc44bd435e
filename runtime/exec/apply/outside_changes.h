// Tells what others have changed since the plan from what a replacement will change. A repair undoes only the latter.
#pragma once

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

using ObjectsByAddress = std::map<InstanceAddress, Value>;

// Before any change. Of the objects that refer to a replaced one, those that now differ from the plan; null if gone.
ObjectsByAddress read_outside_changes(const RunContext& context, provider::Registry& providers, const Plan& plan);

}  // namespace pravo::runtime
