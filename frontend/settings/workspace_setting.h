// The `workspace_tag` argument of `pravoc.hcl`.
#pragma once

#include <optional>
#include <string>

#include "ir/base/names.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::settings {

struct WorkspaceSetting {
  std::string tag;
  SourceRange range;
};

// Nothing if it is absent, and after an error. It reports a misspelling of its name, which would select another state.
std::optional<WorkspaceSetting> read_workspace_setting(const SourceManager& sources, FileId file, Names& names,
                                                       Diagnostics& diags);

}  // namespace pravo::settings
