// "Did you mean", as help and as a fix that an editor offers.
#pragma once

#include <string_view>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::lower {

// Says that `before` and `meant` were meant, with a fix that replaces the last `name` within `range`. Does nothing if
// `meant` is empty.
void suggest_name(Diagnostics::Builder builder, const SourceManager& sources, SourceRange range, std::string_view name,
                  std::string_view meant, std::string_view before = "");

}  // namespace pravo::lower
