// Compares the actions, values and outputs of two plans.
#pragma once

#include <vector>

#include "tools/driver/compare/difference.h"
#include "tools/driver/compare/planned_changes.h"

namespace pravo::compare {

std::vector<Difference> change_differences(const PlannedChanges& peer, const PlannedChanges& ours);

}  // namespace pravo::compare
