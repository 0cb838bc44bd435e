// Finds the Terragrunt units that run a module.
#pragma once

#include <string>
#include <vector>

namespace pravo::repository {

// The directories of the units below `top` whose `source` is the real directory `module`, by a local path or by the
// path within a package; if there are none, those of its name whose source is not known. This reads the whole
// repository, and reuses what it has read for a few seconds.
std::vector<std::string> units_of_module(const std::string& module, const std::string& top);

// Whether a unit below `top` may read the configuration file at this real path, as a `generate` block does to copy it
// into another module. It costs the same search.
bool is_read_by_unit(const std::string& file, const std::string& top);

}  // namespace pravo::repository
