// Takes known secrets out of a value that is about to be stored.
#pragma once

#include <span>

#include "ir/value/value.h"

namespace pravo::runtime {

// Empties each string that holds a whole secret in one of the readings of readings.h, and drops a map or object with
// such a key. A secret of fewer than 8 bytes is not looked for, since it may coincide with anything. `found` is set if
// something was withheld.
Value withhold(const Value& value, std::span<const Str> secrets, bool& found);

}  // namespace pravo::runtime
