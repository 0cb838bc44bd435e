// The names of Unicode classes in patterns. Go accepts long names and any spelling, RE2 only the short ones.
#pragma once

#include <string>
#include <string_view>

namespace pravo::functions {

// `\p{name}`, or with `negated` `\P{name}`, as members of a bracketed class in RE2's syntax. A name that is not known
// is passed on, for RE2 to report.
std::string unicode_class_members(std::string_view name, bool negated);

}  // namespace pravo::functions
