// hashicorp/local: files and commands of this machine.
#pragma once

#include <vector>

#include "runtime/builtin/sdk/definition.h"

namespace pravo::builtin {

sdk::Definition define_local();

// --- parts

std::vector<sdk::Resource> local_file_resources();       // local_file, local_sensitive_file
std::vector<sdk::DataSource> local_file_data_sources();  // the same
sdk::DataSource local_command_data_source();
sdk::Ephemeral local_command_ephemeral();
sdk::ActionType local_command_action();
sdk::Function direxists_function();

}  // namespace pravo::builtin
