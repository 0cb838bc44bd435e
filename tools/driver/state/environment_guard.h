// Keeps the values of one environment from meeting the state of another.
#pragma once

#include <string>
#include <vector>

#include "frontend/terraform/load/backend_block.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/repository/root_states.h"
#include "tools/driver/state/remote_record.h"

namespace pravo::driver {

// False, after an error, unless the root needs no environment, or one is selected that has a state of its own and that
// no option contradicts. Without `needs_state`, the backend that all environments have in common is enough.
bool check_environment(Compilation& compilation, const std::vector<frontend::VarArgument>& variables,
                       Diagnostics& diags, bool needs_state = true);

// Those of the selected environment.
std::vector<std::string> environment_backend_arguments(const Compilation& compilation);

// The same, followed by those of `-backend-config`. It is an error if these override one.
std::vector<std::string> backend_arguments_of_init(Compilation& compilation, const std::vector<std::string>& given);

// False, after an error, if the selected environment has other backend settings than `init` has recorded.
bool check_recorded_environment(Compilation& compilation, const load::BackendBlock& block, const RemoteRecord& record,
                                Diagnostics& diags);

// "run `pravoc init`", with the option that the command had.
std::string advice_to_initialize(const Compilation& compilation);

// For `check` and `affected`: the faults for which every run in this environment of the root would be refused.
void check_declaration(Compilation& compilation, const RootDescription& root, const repository::RootStates& states,
                       const RootEnvironment& environment);

}  // namespace pravo::driver
