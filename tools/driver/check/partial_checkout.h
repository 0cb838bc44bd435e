// A plain clone lacks what Git submodules hold. That is no fault of the code, so `check` only warns.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a loaded Terraform configuration. A module in a submodule that is not checked out counts as not installed.
void find_absent_modules(Compilation& compilation);

}  // namespace pravo::driver
