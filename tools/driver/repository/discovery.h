// Guesses the environments of a root from its variable files and its workspaces. No run uses the result.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/repository/root_states.h"

namespace pravo::repository {

struct Discovery {
  std::vector<driver::RootEnvironment> environments;   // by name
  std::vector<std::string> unassigned;                 // variable files of the root that belong to none of them
  std::set<std::string> open_variables;                // that those files may set
  std::set<std::string> unreadable;                    // files of the environments that are encrypted or templates
  std::set<std::string> doubtful_workspaces;           // keys of tables that have become no environment
  bool has_unnamed_workspaces = false;                 // the tables have fallbacks for them
  std::map<std::string, std::set<std::string>> unset;  // the required variables that no file sets, by environment
};

// Requires a readable configuration in the Terraform language. It looks only at files.
Discovery discover_files(const driver::Compilation& compilation);
// Also finds the workspaces, if the compilation has a program without errors.
Discovery discover_environments(driver::Compilation& compilation);
// One environment for each Terragrunt unit that runs the module.
std::vector<driver::RootEnvironment> discover_units(const driver::Compilation& compilation);

// Whether other roots may read a variable file too. Its path starts at the directory `root`.
bool is_shared_file(const std::string& root, std::string_view path);

// The state of a root without declared environments, with a guess for each backend file. `directory` is its real path.
StateAddress discover_written_state(const driver::Compilation& compilation, const std::string& directory);

}  // namespace pravo::repository
