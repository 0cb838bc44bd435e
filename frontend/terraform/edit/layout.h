// Edits that add or remove an argument or a block in the layout of the text around it.
#pragma once

#include <string_view>
#include <vector>

#include "frontend/hcl/syntax.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::edit {

// Whether there is a comment in `code`, which must be a whole argument or block.
bool has_comment(std::string_view code);

// What to delete with an argument or a block: its lines and one blank line that would be left over, but no comment.
SourceRange removal_range(const SourceManager& sources, SourceRange item);

// The end of the line on which an argument or a block ends, after its comments and before the line ending.
SourceRange end_of_item(const SourceManager& sources, SourceRange item);

// Adds the lines of `code` to a block, after its argument `after`. A block on one line is spread over several.
std::vector<FixEdit> insert_argument(const SourceManager& sources, const hcl::SyntaxTree& tree, hcl::NodeId block,
                                     hcl::NodeId after, std::string_view code);

// Adds `code` as the last item of an object that has one.
FixEdit insert_object_item(const SourceManager& sources, const hcl::SyntaxTree& tree, hcl::NodeId object,
                           std::string_view code);

// "\r\n" or "\n", as the first line of the text ends.
std::string_view line_ending(std::string_view text);

}  // namespace pravo::edit
