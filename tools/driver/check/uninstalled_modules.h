// One `init` installs all modules of a root, so they are one finding.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a readable Terraform configuration. The finding is in the root module itself, and has a note for each other call.
std::optional<Diagnostic> merge_uninstalled_modules(const Compilation& compilation);

}  // namespace pravo::driver
