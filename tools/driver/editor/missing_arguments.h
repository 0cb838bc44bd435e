// What the quick fixes for missing arguments share in both languages.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::driver::editor {

std::string missing_arguments_title(size_t count, std::string_view first);

// The text to insert at `inside`, right after a `{`. `step` is one level of indentation.
std::string lines_after_brace(std::string_view text, uint32_t inside, const std::vector<std::string>& lines,
                              std::string_view step);

}  // namespace pravo::driver::editor
