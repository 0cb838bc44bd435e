// Which module or root a file belongs to. Paths are absolute and normalised.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace pravo::tfindex {

// A file is part of, tests or gives values to the first of these directories that has a configuration.
std::vector<std::string> owner_candidates(const std::string& path);

// `.terraform`, or what TF_DATA_DIR of this process names in its place.
std::string data_directory_of(const std::string& root);

// For a path in an installed module, the root that `init` installed it for: empty if TF_DATA_DIR lies outside the root.
// Nothing for any other path.
std::optional<std::string> installing_root(const std::string& path);

}  // namespace pravo::tfindex
