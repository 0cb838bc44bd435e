// `hard-coded-secret` in the files that give values to a configuration.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tools/driver/check/check_root.h"

namespace pravo::driver {

// Those of a root and of its subdirectories that are no modules. The paths start at the root.
std::vector<std::string> variable_files_of(const std::string& directory);
// In these files, unless Git ignores them.
void report_committed_values(Compilation& compilation, const std::string& directory);

// Units and what they may include. None if there is no unit.
std::vector<std::string> find_terragrunt_files(const std::vector<std::string>& hcl_files);
// A compilation that has only the diagnostics, after suppressions. Null if there are none.
std::unique_ptr<CheckedRoot> check_terragrunt_file(const std::string& file, const Environment& environment);

}  // namespace pravo::driver
