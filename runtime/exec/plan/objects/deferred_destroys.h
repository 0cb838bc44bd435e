// The objects that a later round of a staged apply will destroy or forget, as far as this round can tell.
#pragma once

#include "runtime/exec/plan/objects/destroy_rules.h"
#include "runtime/exec/plan/parts/coverage.h"

namespace pravo::runtime {

// Lists those that no deferred block stands for, and names the objects of each deferred block. All other changes must
// have been planned.
void list_deferred_destroys(const PlanParts& with, const Coverage& coverage, DestroyRules& rules, Deferrals& deferrals);

}  // namespace pravo::runtime
