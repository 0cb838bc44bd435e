// Keeps the values of one environment from meeting the state of another.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/repository/root_states.h"

namespace pravo::driver {

// False, after an error, unless the root needs no environment, or one is selected that has a state of its own and that
// no option contradicts. Without `needs_state`, the backend that all environments have in common is enough.
bool check_environment(Compilation& compilation, const std::vector<frontend::VarArgument>& variables,
                       Diagnostics& diags, bool needs_state = true);

// Each argument is "NAME=VALUE" or a file of assignments. Empty if `given` changes no value of `declared`.
std::string overridden_name(const std::vector<std::string>& declared, std::vector<std::string> given);

// For `check` and `affected`: the faults for which every run in this environment of the root would be refused.
void check_declaration(Compilation& compilation, const RootDescription& root, const repository::RootStates& states,
                       const RootEnvironment& environment);

}  // namespace pravo::driver
