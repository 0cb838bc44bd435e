// Reads which files Git tracks (https://git-scm.com/docs/index-format).
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace pravo::driver {

// The sorted paths in an index file; none if there is no such file. Nothing if the index is damaged or split.
std::optional<std::vector<std::string>> read_git_index(const std::string& file);

}  // namespace pravo::driver
