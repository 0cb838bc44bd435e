// Reads `.gitignore` files.
#pragma once

#include <filesystem>

namespace pravo::driver {

// `file` is absolute, and need not exist.
bool is_ignored_by_git(const std::filesystem::path& file);

}  // namespace pravo::driver
