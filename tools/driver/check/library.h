// A library is a module that is meant to be called, although nothing that is checked calls it
// (docs/reference/checking.md, "Libraries").
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Some errors apply only to a root module. They are removed if the user has said that this is a library (`certain`).
// Otherwise they become warnings, so that a wrong guess hides nothing.
void relax_root_errors(Compilation& compilation, bool certain);

}  // namespace pravo::driver
