// An object whose refresh was ignored may really be gone, so nothing may be built on it.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// Adds an error if the plan changes or reads anything that needs an object with a `refresh-ignored` warning.
void refuse_uses_of_ignored_refreshes(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
