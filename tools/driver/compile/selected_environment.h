// The environment that `-environment` selects for the root in the working directory.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

// `-environment` sets it, so that it reaches all that reads TF_WORKSPACE.
inline constexpr std::string_view kEnvironmentVariable = "PRAVO_ENVIRONMENT";

// Null if there is none. Even an only environment is no default: the others may have been removed.
const RootEnvironment* find_environment(const RootDescription& root, const std::string& name);
// Also nothing if the choice is invalid, which check_environment() reports before any state is opened.
std::optional<RootEnvironment> selected_environment(const Environment& process);

// Puts its variable files and tags before those of the command line.
void add_environment_inputs(const Environment& process, std::vector<frontend::VarArgument>& variables,
                            std::vector<std::string>& tags);

// Where `init` records the backend. An environment has a directory of its own, so no record serves two.
std::string record_directory(const Environment& process);
// With links that make it a TF_DATA_DIR for Terraform, and the path of its root. The write of the record reports a
// failure.
void make_record_directory(const Environment& process);

// Whether the record was made in another declared root, which still exists. It is then about the state of that one.
bool has_copied_record(const Environment& process);

// The same variables for another root and environment.
Environment in_root(const Environment& process, const std::string& directory, const std::string& name);
// The same variables, with this TF_WORKSPACE.
Environment in_workspace(const Environment& process, const std::string& workspace);

}  // namespace pravo::driver
