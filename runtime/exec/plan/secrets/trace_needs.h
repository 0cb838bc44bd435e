// Spares most plans a second evaluation.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// False if the plan of a finished walk needs no trace_secrets(), or if that would find nothing.
bool needs_trace(const PlanParts& parts);

}  // namespace pravo::runtime
