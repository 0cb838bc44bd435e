// Tells before lowering whether the root module needs declarations that it does not have.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a loaded Terraform configuration. It goes by names, not by scopes, so it is an estimate that decides only where
// to look; lowering reports the errors.
bool is_self_contained(const Compilation& compilation);

}  // namespace pravo::driver
