// The files of a module that Terragrunt's `generate` blocks copy into other modules.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Drops the unused declarations of such files, since the uses are in those other modules. For a readable Terraform
// configuration.
void excuse_copied_declarations(Compilation& compilation);

}  // namespace pravo::driver
