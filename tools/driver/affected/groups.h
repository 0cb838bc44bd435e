// The affected roots as the jobs of a pipeline that deploys one environment after another.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/affected/affected.h"

namespace pravo::affected {

struct Stage {
  std::string environment;  // empty for the first
  // Directories. No root reads one of another group of its stage.
  std::vector<std::vector<std::string>> groups{};
};

// The first stage has the roots without an environment, but one that reads an environment is in the last. Roots that a
// pipeline must not apply move to `listing.omitted`. Sets `listing.error` if this order is not proved to be right.
std::vector<Stage> find_stages(AffectedRoots& listing, const std::vector<std::string>& environments);

}  // namespace pravo::affected
