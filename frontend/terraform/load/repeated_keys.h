// Keys that are written twice in one object. Native syntax silently keeps the last value; JSON has an error for it.
#pragma once

#include "frontend/hcl/syntax.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::load {

void report_repeated_keys(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags);

}  // namespace pravo::load
