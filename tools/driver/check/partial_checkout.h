// A plain clone lacks what Git submodules and ignored paths hold. That is no fault of the code, so `check` only warns.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a loaded Terraform configuration. A module that is missing in such a place counts as not installed.
void find_absent_modules(Compilation& compilation);

}  // namespace pravo::driver
