// Tells a misspelt name from another name. It is stricter than closest_name(), and so can be the reason for a warning.
#pragma once

#include <string_view>

namespace pravo {

// Whether one slip of a finger makes `written` of `name`: a letter is missing, added, changed or misplaced.
// Providers tell names apart by digits (`ipv4`, `ipv6`) and by one letter of an abbreviation (`ecs`, `eks`), so these
// are no slips. Nor is the `s` of a plural, unless `plurals` is set.
bool is_slip(std::string_view written, std::string_view name, bool plurals);

// Whether `written` is a slip of `name`, or differs from it only in case, or in hyphens and underscores.
bool is_misspelling(std::string_view written, std::string_view name);

// Whether they differ only by the `s` of a plural.
inline bool is_plural_of(std::string_view a, std::string_view b) {
  return is_slip(a, b, true) && !is_slip(a, b, false);
}

}  // namespace pravo
