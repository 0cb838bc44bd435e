// The differences between two texts, in the format of `diff -u`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace pravo::driver {

// Each with its line ending; the last one may have none.
std::vector<std::string_view> lines_with_endings(std::string_view text);

struct DiffSide {
  std::string_view text;
  std::string_view shown = text;  // printed instead of `text`; has the same number of lines
};

// Empty if the texts are equal. The files are labelled `old/PATH` and `new/PATH`.
std::string unified_diff(std::string_view path, DiffSide before, DiffSide after);

}  // namespace pravo::driver
