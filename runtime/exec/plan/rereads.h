// Finds the kept instances that a replacement may take along (docs/decisions/repairs.md).
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// Fills in InstanceChange::reread. The walk must still have its expansions.
void plan_rereads(const PlanParts& parts, Plan& plan);

}  // namespace pravo::runtime
