// An object that `-target` or `-exclude` leaves out keeps its references. What it depends on must therefore stay,
// unless that is a target itself or the plan needs a replacement of it.
#pragma once

#include "runtime/exec/plan/objects/orphans.h"

namespace pravo::runtime {

void remove_orphans_in_use(const PlanParts& with, Coverage& coverage, std::vector<Orphan>& proposed);

}  // namespace pravo::runtime
