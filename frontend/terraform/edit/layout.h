// Edits that add or remove an argument or a block in the layout of the text around it.
#pragma once

#include <optional>
#include <string_view>

#include "ir/diagnostics/source.h"

namespace pravo::edit {

// Whether there is a comment in `code`, which must be a whole argument or block.
bool has_comment(std::string_view code);

// What to delete with an argument or a block: its lines and one blank line that would be left over, but no comment.
SourceRange removal_range(const SourceManager& sources, SourceRange item);

// The white space before `range`, or nothing if it is not the first thing on its line.
std::optional<std::string_view> indentation_of(const SourceManager& sources, SourceRange range);

// "\r\n" or "\n", as the first line of the text ends.
std::string_view line_ending(std::string_view text);

}  // namespace pravo::edit
