// The backend settings of the selected environment.
#pragma once

#include <string>
#include <vector>

#include "frontend/terraform/load/backend_block.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/state/remote_record.h"

namespace pravo::driver {

std::vector<std::string> environment_backend_arguments(const Compilation& compilation);

// The same, followed by those of `-backend-config`. It is an error if these override one.
std::vector<std::string> backend_arguments_of_init(Compilation& compilation, const std::vector<std::string>& given);

// False, after an error, if the selected environment has other backend settings than `init` has recorded.
bool check_recorded_environment(Compilation& compilation, const load::BackendBlock& block, const RemoteRecord& record,
                                Diagnostics& diags);

// "run `pravoc init`", with the option that the command had.
std::string advice_to_initialize(const Compilation& compilation);

}  // namespace pravo::driver
