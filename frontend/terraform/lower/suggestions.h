// "Did you mean", as help and as a fix that an editor offers.
#pragma once

#include <string_view>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::lower {

// Says that `before` and `meant` were meant, with a fix that replaces the last `name` within `range`. Does nothing if
// `meant` is empty.
void suggest_name(Diagnostics::Builder builder, const SourceManager& sources, SourceRange range, std::string_view name,
                  std::string_view meant, std::string_view before = "");

// Whether one slip of a finger makes `written` of `name`: a letter is missing, added, changed or misplaced.
// Providers tell names apart by digits (`ipv4`, `ipv6`) and by one letter of an abbreviation (`ecs`, `eks`), so these
// are no slips. Nor is the `s` of a plural, unless `plurals` is set.
bool is_slip(std::string_view written, std::string_view name, bool plurals);

}  // namespace pravo::lower
