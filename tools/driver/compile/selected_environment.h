// The environment that `-environment` or a workspace selects for the root in the working directory.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

// `-environment` sets it, so that it reaches all that reads TF_WORKSPACE.
inline constexpr std::string_view kEnvironmentVariable = "PRAVO_ENVIRONMENT";

inline bool has_environment_option(const Environment& process) { return !process.get(kEnvironmentVariable).empty(); }
// The name in `-environment`, or else that of the environment of the chosen workspace. It may be empty.
std::string selected_name(const Environment& process);
// For `workspace select` and `workspace new`: lets the recorded workspace select its environment.
void confirm_selection(const Environment& process, const std::string& workspace);
// Empty unless exactly one environment of the root has this workspace, and declares it.
std::string environment_of_workspace(const std::string& directory, const std::string& workspace);

// Null if there is none. Even an only environment is no default: the others may have been removed. Without a
// name, this may be RootDescription::common_backend.
const RootEnvironment* find_environment(const RootDescription& root, const std::string& name);
// Also nothing if the choice is invalid, which check_environment() reports before any state is opened.
std::optional<RootEnvironment> selected_environment(const Environment& process);

// For a name that none of several roots has. `known` has their names and patterns.
std::string unknown_environment_text(const std::string& name, const std::set<std::string>& known);

// Puts its variable files and tags before those of the command line.
void add_environment_inputs(const Environment& process, std::vector<frontend::VarArgument>& variables,
                            std::vector<std::string>& tags);

// The same variables for another root and environment.
Environment in_root(const Environment& process, const std::string& directory, const std::string& name);
// The same variables, with this TF_WORKSPACE.
Environment in_workspace(const Environment& process, const std::string& workspace);

}  // namespace pravo::driver
