// Literals that nothing marks, but that look like secrets. Source excerpts and the diff of `check` mask them.
#pragma once

#include <vector>

#include "frontend/hcl/syntax.h"

namespace pravo::query {

// Adds the strings that are named or look like a secret, and overlap `within`.
void add_likely_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree, SourceRange within,
                        std::vector<SourceRange>& out);

// Adds the passwords and tokens of the URLs in or near `within`. It reads text, so it also covers comments and CUE.
void add_url_credentials(const SourceManager& sources, SourceRange within, std::vector<SourceRange>& out);

}  // namespace pravo::query
