// The `dialect` argument of `pravoc.hcl`. It is read before the configuration, whose files it selects.
#pragma once

#include "ir/base/dialect.h"
#include "ir/base/names.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::settings {

// `NotChosen` if the argument is absent, and after an error.
Dialect read_dialect_setting(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags);

}  // namespace pravo::settings
