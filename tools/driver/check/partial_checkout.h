// A plain clone lacks what git-crypt and submodules hold. That is no fault of the code, so `check` only warns.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a loaded Terraform configuration. A module in a submodule that is not checked out counts as not installed.
void relax_missing_submodules(Compilation& compilation);

// After the passes: what an encrypted file uses would be called unused.
void relax_encrypted_files(Diagnostics& diags);

}  // namespace pravo::driver
