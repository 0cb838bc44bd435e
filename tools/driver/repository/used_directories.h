// The directories that a root uses as modules or packages. roles.h decides whether they are roots too.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Real paths, without that of the root itself. Those of modules are in the order of Configuration::modules.
std::vector<std::string> used_directories(const Compilation& compilation);

// The real paths of the modules below `tests` that the loaded test files use. A test may also run a root that lies
// elsewhere, which is no helper.
std::vector<std::string> test_helper_directories(const Compilation& compilation);

// The local module sources that the files of a directory seem to name, found without parsing. A guess, good for
// deciding which directories to check first.
std::vector<std::string> guess_local_sources(const std::string& directory);

}  // namespace pravo::driver
