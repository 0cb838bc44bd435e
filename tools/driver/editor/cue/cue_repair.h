// Makes half-typed CUE parse. The parser stops at its first error, so the lines with errors are blanked for it.
#pragma once

#include <string>
#include <string_view>

#include "tools/driver/editor/queries.h"

namespace pravo::driver::editor {

// Keeps every offset, and may append closing braces. A text that parses is returned as it is.
std::string repair_cue(std::string text);

inline constexpr std::string_view kCueCursorName = "pravocCursor";

// Repairs the text after replacing `word` with kCueCursorName and completing its line. Keeps the offsets before `word`.
std::string repair_cue_at_cursor(std::string_view text, Span word);

}  // namespace pravo::driver::editor
