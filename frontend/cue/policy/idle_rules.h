// Finds what the author of a policy meant as a rule, and what would check nothing.
#pragma once

#include <string_view>

#include "frontend/cue/load/package.h"

namespace pravo::cue {

// Whether any plan document could violate the root package, as far as its syntax tells.
bool has_rules(const Packages& policy);

// Reports comments that hide text, and comparisons and definitions that nothing uses. The definitions of a `library`
// are for other policies.
void report_idle_rules(const Packages& policy, std::string_view name, bool library, const SourceManager& sources,
                       Diagnostics& diags);

}  // namespace pravo::cue
