// Tells a module that is meant to be called from a root, where nothing calls it (docs/reference/checking.md,
// "Libraries").
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::repository {

// A backend, an import, a configured provider, or a file such as `terraform.tfvars`.
bool has_sign_of_root(const load::Module& module);

// Whether the module has a sign of a library, and none of a root. Requires a readable Terraform configuration.
bool looks_like_library(const driver::Compilation& compilation);

}  // namespace pravo::repository
