// Lexical path operations with the rules of Go's `path/filepath`, whose results end up in states. None reads the disk,
// so `link/..` is `.` wherever the link leads.
#pragma once

#include <string>
#include <string_view>

namespace pravo {

// Without `.`, inner `..`, and repeated or trailing slashes. Never empty.
std::string clean_path(std::string_view path);

// The clean form of `path` as seen from `directory`: an absolute `path` ignores it. An empty `directory` is `/`.
std::string join_path(std::string_view directory, std::string_view path);

// The same, but `path` is appended even if it starts with a slash, as in `filepath.Join`.
std::string append_path(std::string_view directory, std::string_view path);

// The way from `base` to `target`. Both are clean, and both absolute or both relative. `target` starts with at least as
// many `..` as `base`.
std::string relative_path(std::string_view base, std::string_view target);

// `filepath.Base` and `filepath.Dir`.
std::string_view path_basename(std::string_view path);
std::string path_dirname(std::string_view path);

}  // namespace pravo
