// What keeps the secrets of this process away from others on the machine (docs/reference/secrets.md).
#pragma once

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/compile/compile.h"

namespace pravo::cli {

// A core file would hold every secret that is in memory. Children inherit this.
void forbid_core_dumps();

// Calls `compile`, which reads the inputs of a loaded configuration, and returns its result. If some are ephemeral,
// freed memory is overwritten from then on, and they are erased from the environment of this process.
bool compile_privately(const driver::Compilation& compilation, llvm::function_ref<bool()> compile);

}  // namespace pravo::cli
