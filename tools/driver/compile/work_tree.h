// What Git would say about a work tree. Git is not run: it may be missing, and it would run programs that the
// repository's configuration names.
#pragma once

#include <filesystem>
#include <string>

namespace pravo::driver {

bool is_work_tree_top(const std::string& directory);
// The top of the work tree that holds the absolute directory; empty if there is none.
std::string work_tree_top(std::string directory);

// `file` is absolute, and need not exist.
bool is_ignored_by_git(const std::filesystem::path& file);

}  // namespace pravo::driver
