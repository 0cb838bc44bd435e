// Markdown that shows names and descriptions from source files as they are.
#pragma once

#include <string>
#include <string_view>

namespace pravo::driver {

std::string plain_text(std::string_view text);
std::string code_span(std::string_view text);
std::string code_block(std::string_view text, std::string_view language = "terraform");

}  // namespace pravo::driver
