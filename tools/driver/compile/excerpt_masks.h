// Where source text may hold a secret that nothing declares. A mask in an excerpt costs its reader little, so any
// suspicion of the classifier is enough here.
#pragma once

#include <vector>

#include "frontend/hcl/syntax.h"

namespace pravo::driver {

// Adds the strings that are named or shaped like a secret, and overlap `within`.
void add_literal_masks(const SourceManager& sources, const hcl::SyntaxTree& tree, SourceRange within,
                       std::vector<SourceRange>& out);

// Adds the passwords and tokens of the URLs in or near `within`. It reads text, so it also covers comments and CUE.
void add_url_masks(const SourceManager& sources, SourceRange within, std::vector<SourceRange>& out);

// The text of each line of each comment in HCL or CUE, in order. It works on files with syntax errors, and also finds
// the comments of a script in a heredoc.
std::vector<SourceRange> comment_lines(const SourceManager& sources, FileId file);

// Adds what to mask in one of those: strings, random words, and all that follows a secret's name on its line.
void add_comment_masks(const SourceManager& sources, SourceRange comment, std::vector<SourceRange>& out);

}  // namespace pravo::driver
