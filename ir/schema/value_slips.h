// Tells a misspelt member of an enumeration from a member that a later release may add. The rule for names
// (ir/base/slips.h) does not fit: values have letter case, other separators and many more abbreviations.
#pragma once

#include <string_view>

namespace pravo {

// Whether they differ at most in letter case, and in hyphens, underscores and spaces between words.
bool is_respelling(std::string_view written, std::string_view member);

// Whether a letter is swapped with its neighbour, or is doubled, missing, added or changed. Providers tell members
// apart by digits (`python3.13`, `python3.14`) and by one letter of an abbreviation (`m7g`, `m7i`; `GRS`, `GZRS`), so
// these are no slips.
bool is_slip_of_value(std::string_view written, std::string_view member);

}  // namespace pravo
