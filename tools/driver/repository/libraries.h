// Tells a module that is meant to be called from a root, where nothing calls it (docs/reference/checking.md,
// "Libraries").
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::repository {

// Whether the module has a sign of a library, and none of a root. Requires a readable Terraform configuration.
bool looks_like_library(const driver::Compilation& compilation);

}  // namespace pravo::repository
