// Finds the errors that a run may not have, and records them in Circumstances::uncertain
// (docs/decisions/certain-errors.md).
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Between lowering and the passes, which give no advice after an error. May replace the program.
void find_dormant_errors(Compilation& c);
// Replaces the program with that of `plan`, in which a faulty expression fails only when it is evaluated.
void lower_as_for_plan(Compilation& c);
// After the passes.
void find_uncertain_errors(Compilation& c, const std::string& directory);

// The uncertain errors that the values of the root may confirm.
std::vector<Diagnostic> errors_that_need_values(const Compilation& c);
// The leaks among them that are certain with these root variables and the defaults of the others.
std::vector<Diagnostic> leaks_with_inputs(const Compilation& c, const std::string& directory,
                                          std::map<NameId, Value> inputs);

}  // namespace pravo::driver
