// What a provider says of its types and arguments, as Markdown.
#pragma once

#include <string>
#include <string_view>

#include "ir/program/program.h"

namespace pravo::driver::editor {

// Most providers write Markdown and declare it plain, so its code spans and https links are kept.
std::string provider_description(const std::string& text, bool is_markdown);

// A link to the page of a type in the release that the root has locked. Empty unless the provider is in a public
// registry. `argument` may be empty.
std::string documentation_link(const std::string& root, const std::string& provider, ResourceMode mode,
                               std::string_view type, std::string_view argument);

}  // namespace pravo::driver::editor
