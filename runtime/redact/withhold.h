// Takes known secrets out of a value that is about to be stored.
#pragma once

#include <span>
#include <string_view>

#include "ir/value/value.h"

namespace pravo::runtime {

// A shorter secret is not looked for, since it may coincide with anything.
inline constexpr size_t kShortestWithheld = 8;

// Whether the text holds a whole secret in one of the readings of readings.h.
bool holds_secret(std::string_view text, std::span<const Str> secrets);

// Empties each string that holds a secret, and drops a map or object with such a key. `found` is set if something was
// withheld.
Value withhold(const Value& value, std::span<const Str> secrets, bool& found);

}  // namespace pravo::runtime
