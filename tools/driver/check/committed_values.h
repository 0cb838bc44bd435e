// Searches the variable files of a root for secrets, also those that only a `-var-file` would load.
#pragma once

#include <string>

namespace pravo::driver {

struct Compilation;

// Reads `*.tfvars` in the directory and in its subdirectories that are no modules. A file that a `.gitignore` names is
// the right place for a secret.
void report_committed_values(Compilation& compilation, const std::string& directory);

}  // namespace pravo::driver
