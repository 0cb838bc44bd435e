// Compares the actions, values and outputs of two plans.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/compare/difference.h"
#include "tools/driver/compare/planned_changes.h"

namespace pravo::compare {

std::vector<Difference> change_differences(const PlannedChanges& peer, const PlannedChanges& ours);

// For reads that changed during the comparison: pravoc has made one plan before the peer's, and one after it.
struct SteadyDifferences {
  std::vector<Difference> differences;  // between the peer's plan and the later one
  std::vector<std::string> unsteady;    // the addresses and paths on which pravoc's two plans disagree
};
SteadyDifferences steady_differences(const PlannedChanges& earlier, const PlannedChanges& peer,
                                     const PlannedChanges& later);

}  // namespace pravo::compare
