// The optional rules on version constraints and types, which are those of tflint (docs/reference/checking.md).
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a loaded Terraform configuration that still has its syntax. Installed modules are not the user's to change.
void check_conventions(Compilation& compilation);

}  // namespace pravo::driver
