// Finds the Terragrunt units that run a module.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ir/base/module_source.h"
#include "tools/driver/repository/directories.h"

namespace pravo::repository {

// The directories of the units below `top` whose `source` is the real directory `module`, by a local path or by the
// path within a package; if there are none, those of its name whose source is not known. This reads the whole
// repository, and reuses what it has read for a few seconds.
std::vector<std::string> units_of_module(const std::string& module, const std::string& top);
// Without those in hidden directories, and those that Terragrunt excludes.
std::vector<std::string> selected_units_of_module(const std::string& module, const std::string& top);

// Whether a unit below `top` may read the configuration file at this real path, as a `generate` block does to copy it
// into another module. It costs the same search.
bool is_read_by_unit(const std::string& file, const std::string& top);

// The real directories of the units that were found, without shared files and templates that nobody runs.
std::vector<std::string> runnable_units(const RootCandidates& found);

// Where `init` puts the remote source of a unit.
struct FetchedSource {
  ModuleSource package;  // without its directory
  std::string version;   // of a registry module
  std::string folder;    // that the units of a repository share
  std::string key;       // in it
  std::string module;    // the directory of the module
};
// Nothing if the source is local or not known.
std::optional<FetchedSource> fetched_source(const std::string& unit);
// The real directory of the module that a unit runs; empty if that is not known, or not there.
std::string module_of_unit(const std::string& unit);

}  // namespace pravo::repository
