// What a build step supplies in a path that Git ignores is missing in a fresh checkout, which is no fault of the code.
// partial_checkout.h finds the modules there. All these functions take a readable Terraform configuration.
#pragma once

#include <set>
#include <string>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// After lowering. Refutes the errors about names that a missing, ignored `.tf` file of their module may declare, and
// returns the directories of those modules.
std::set<std::string> find_generated_declarations(Compilation& c);

// Notes the missing, ignored files that functions read. Evaluation takes their contents for unknown.
void note_unbuilt_files(Compilation& c);

// Leaves one `build-output-missing`, and no advice to remove what the generated files of `incomplete` may use.
void merge_build_outputs(Compilation& c, const std::set<std::string>& incomplete);

}  // namespace pravo::driver
