// The `lifecycle` blocks of `pravoc.hcl`, which add to the resources of modules that one cannot edit.
#pragma once

#include "frontend/terraform/load/config.h"

namespace pravo::settings {

// A module that is called twice, and that the blocks match in only one place, becomes two modules. `configuration` is
// null for a specification, which has `$lifecycle` for this. A file that `is_inherited` serves other roots too, so its
// settings need not match anything here.
void apply_lifecycle_settings(load::Configuration* configuration, const SourceManager& sources, FileId file,
                              bool is_inherited, Names& names, Diagnostics& diags);

}  // namespace pravo::settings
