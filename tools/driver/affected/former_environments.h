// Compares the declared environments with those of the merge base.
#pragma once

#include <vector>

#include "tools/driver/affected/survey.h"

namespace pravo::affected {

// Removes a changed `pravoc.hcl` from the inputs of each survey for which it still says the same. Returns the former
// surveys whose state none has now, as after the removal of an environment or a new `key`.
std::vector<Survey> compare_with_former_environments(std::vector<Survey>& surveys, const Repository& repository);

}  // namespace pravo::affected
