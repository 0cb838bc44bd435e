// An object whose refresh was ignored may really be gone, so nothing may be built on it.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "passes/order/dependencies.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

// Adds an error if the plan changes or reads anything that needs an object with a `refresh-ignored` warning in `diags`.
void refuse_uses_of_ignored_refreshes(const Plan& plan, const passes::DependencyGraph& graph, Diagnostics& diags);

}  // namespace pravo::runtime
