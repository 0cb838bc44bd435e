// The settings of `pravoc.hcl` that say where a state is: `backend` and `workspace_tag` of a specification, and the
// options that an environment adds to a backend.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "frontend/terraform/load/backend_block.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// The settings file, if it may have a `backend` block.
std::optional<FileId> add_backend_settings(Compilation& c, Diagnostics& diags);
// The block of a specification.
std::optional<load::BackendBlock> specification_block(Compilation& c, Diagnostics& diags);
// The tag that selects the workspace of a specification; empty if there is none, and after an error.
std::string workspace_tag(Compilation& c, Diagnostics& diags);
// Reports these settings in the file of a Terraform directory, and an invalid `workspace_tag` in any other.
void refuse_settings_backend(Compilation& c, FileId file, Diagnostics& diags);
// Whether the settings file of a directory has a `backend` block.
bool has_settings_backend(const std::string& directory);

// Adds arguments like those of `-backend-config`.
void add_backend_options(load::BackendBlock& block, const std::vector<std::string>& arguments, Compilation& compilation,
                         Diagnostics& diags);

}  // namespace pravo::driver
