// Guesses the environments of a root from the names of its files. No run uses the result.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/repository/root_states.h"

namespace pravo::repository {

struct Discovery {
  std::vector<driver::RootEnvironment> environments;  // by name
  std::vector<std::string> unassigned;                // variable files of the root that belong to none of them
};

// Of a readable configuration in the Terraform language.
Discovery discover_environments(const driver::Compilation& compilation);

// The state of a root without declared environments, with a guess for each backend file. `directory` is its real path.
StateAddress discover_written_state(const driver::Compilation& compilation, const std::string& directory);

}  // namespace pravo::repository
