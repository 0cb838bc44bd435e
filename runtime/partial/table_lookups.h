// Finds `local.settings[terraform.workspace].szie`: an attribute that no entry of a known table has, so that the
// lookup fails whatever its unknown key is.
#pragma once

#include <vector>

#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

// In the root module, outside conditionals, loops, `try` and `can`.
std::vector<Diagnostic> failing_table_lookups(Interpreter& interpreter);

}  // namespace pravo::runtime
