// The pages of `pravoc explain` as files, since an editor can only open a URI.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace pravo::lsp {

// Writes the page to the cache directory, once in a process. Nothing if that fails.
const std::optional<std::string>& explanation_uri(std::string_view id);

}  // namespace pravo::lsp
