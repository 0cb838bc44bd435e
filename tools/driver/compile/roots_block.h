// Evaluates the `roots` blocks of `pravoc.hcl` for one root.
#pragma once

#include <string>
#include <vector>

#include "frontend/settings/repository_settings.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

// Fills in the environments, the patterns and their samples. Requires RootDescription::top. `directory` is the real
// path of the root, and `option` the value of `-environment`.
void evaluate_roots_blocks(const std::vector<const settings::RootsBlock*>& blocks, const std::string& directory,
                           const std::string& option, const SourceManager& sources, Names& names, Diagnostics& diags,
                           RootDescription& out);

// The first pattern that matches a name. Empty if none does, or the name is among the environments.
std::string matching_pattern(const RootDescription& root, const std::string& name);

}  // namespace pravo::driver
