// Reports the literals that are credentials with little doubt, in a configuration file or a variable file.
#pragma once

#include "frontend/hcl/syntax.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::query {

void report_hard_coded_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags);

}  // namespace pravo::query
