// Texts with parts that are not known before a run. A pattern is a string in which two control characters stand for
// those parts. Where a real text has one of them, it only matches more.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/backend/kinds/state_name.h"

namespace pravo::repository {

using remote::is_exact;
using remote::kAnyName;
using remote::kAnyText;
using remote::kHoles;

inline bool is_hole(char c) { return c == kAnyText || c == kAnyName; }
inline std::string_view known_start(std::string_view pattern) {
  return pattern.substr(0, pattern.find_first_of(kHoles));
}

// Whether some text fits both.
bool overlap(std::string_view a, std::string_view b);

// `path` as seen from the absolute `directory`, without `.` and `..`. The result starts with `/`, or with kAnyText if
// it may be anywhere.
std::string absolute_pattern(std::string_view directory, std::string_view path);

// An absolute pattern, with the symbolic links in its known directories resolved.
std::string without_links(const std::string& pattern);

// absolute_pattern(), and where the path leads if a `..` in it follows a symbolic link. Later links are not resolved.
std::set<std::string> places_of(const std::string& directory, const std::string& path);

// Of a path that has a `/`; `/` is its own parent.
std::string parent_of(std::string_view path);
inline std::string_view last_name(std::string_view path) { return path.substr(path.rfind('/') + 1); }
// Whether `path` is `directory` or lies below it.
bool is_within(std::string_view path, std::string_view directory);

// Patterns that together match at least what a pattern of `fileset` does.
std::vector<std::string> glob_patterns(std::string_view glob);

}  // namespace pravo::repository
