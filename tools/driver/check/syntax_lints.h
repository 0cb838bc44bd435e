// The lints that need only the declarations of one module. Those that correspond to tflint's conventions are optional
// (docs/reference/checking.md).
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a loaded Terraform configuration that still has its syntax. Installed modules are not the user's to change.
void run_syntax_lints(Compilation& compilation);

}  // namespace pravo::driver
