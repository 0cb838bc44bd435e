// Finds the secrets that a source file holds as literals.
#pragma once

#include <string_view>
#include <vector>

#include "frontend/hcl/syntax.h"
#include "ir/diagnostics/source.h"

namespace pravo::query {

// Literals in `ephemeral` and `provider` blocks that look like secrets, in write-only arguments (by their names), in
// defaults of sensitive and ephemeral variables, and in calls of `sensitive`. In source order.
std::vector<SourceRange> find_secrets(const SourceManager& sources, FileId file);
// Leaves the syntax of the file in `tree`, if it had to parse it.
std::vector<SourceRange> find_secrets(const SourceManager& sources, FileId file, hcl::SyntaxTree& tree);

// Among the settings of a backend, in its block or in `terraform_remote_state`, every other text counts as a secret,
// also that of a misspelled argument.
bool names_backend_place(std::string_view argument, std::string_view text);

}  // namespace pravo::query
