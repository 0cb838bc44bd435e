// Rewrites a source file without losing what somebody else has written to it.
#pragma once

#include <string>
#include <string_view>

namespace pravo::driver {

// Why the file cannot be replaced: it is read-only, or its text is no longer `expected`. Empty if it can.
std::string obstacle_to_replacing(const std::string& path, std::string_view expected);

// Replaces the file atomically unless there is such an obstacle. It keeps its mode, and a symbolic link stays one.
// Returns why it failed, or nothing.
std::string replace_file(const std::string& path, std::string_view expected, std::string_view text);

}  // namespace pravo::driver
