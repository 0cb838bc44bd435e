// What discovery finds in a repository, as a `pravoc.hcl` for the working directory.
#pragma once

#include <string>

#include "tools/driver/affected/affected.h"

namespace pravo::affected {

// For those of these roots that no file describes yet. It holds paths, and no value of any file.
std::string draft_settings(const AffectedRoots& listing);

}  // namespace pravo::affected
