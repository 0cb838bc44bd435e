// Makes warnings of the errors that a run may not have (docs/decisions/certain-errors.md).
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Between lowering and the passes, which give no advice after an error. May replace the program.
void relax_dormant_errors(Compilation& compilation);
// After the passes.
void relax_uncertain_errors(Compilation& compilation);

}  // namespace pravo::driver
