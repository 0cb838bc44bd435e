// One sentence of Markdown for the words of the language itself; empty for others.
#pragma once

#include <string_view>

namespace pravo::driver::editor::terraform {

// Block types and arguments.
std::string_view body_keyword_text(std::string_view name);
// The first names of references.
std::string_view scope_keyword_text(std::string_view name);

}  // namespace pravo::driver::editor::terraform
