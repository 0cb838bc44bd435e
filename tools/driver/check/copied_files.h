// The files of a module that Terragrunt's `generate` blocks copy into other modules.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Only those with unused declarations, whose uses may be in those other modules. For a readable Terraform
// configuration.
std::set<FileId> files_copied_by_units(const Compilation& compilation);

}  // namespace pravo::driver
