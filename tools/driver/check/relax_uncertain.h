// Makes warnings of the errors that a run may not have (docs/decisions/certain-errors.md).
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Between lowering and the passes, which give no advice after an error. May replace the program.
void relax_dormant_errors(Compilation& c);
// After the passes.
void relax_uncertain_errors(Compilation& c, const std::string& directory);

// The indexes of the relaxed leaks that are certain with these root variables and the defaults of the others.
std::vector<size_t> leaks_with_inputs(const Compilation& c, const std::string& directory,
                                      std::map<NameId, Value> inputs);

}  // namespace pravo::driver
