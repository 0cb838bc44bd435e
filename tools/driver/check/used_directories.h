// The directories that a root uses as modules or packages. They are no roots of a `check DIR/...`: a module may do what
// a root must not, and its diagnostics are reported with those of its caller.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/compile.h"

namespace pravo::driver {

// Real paths, without that of the root itself.
std::vector<std::string> used_directories(const Compilation& compilation);

}  // namespace pravo::driver
