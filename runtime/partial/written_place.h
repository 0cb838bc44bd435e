// Follows a known string or number back to the place where it was written.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "runtime/interp/value_origin.h"

namespace pravo::runtime {

struct WrittenPlace {
  SourceRange range;                // of a literal that holds the value, or of the expression that computes it
  std::vector<std::string> keys{};  // that lead to the value within that literal
  NameId input{};                   // a root variable, whose input takes the place of `range` if it has one
  bool is_literal = false;
  bool is_in_type = false;  // a default of `optional`; `range` is the header of the variable
};

// The keys that lead to a part of `whole` that equals `part`.
std::optional<std::vector<std::string>> keys_to_part(const Value& whole, const Value& part);

// `value` is that of `place`, or a part of it. Invalid if `place` is only a use of something that was not found.
WrittenPlace find_written_place(const ValuePlace& place, const Value& value);

}  // namespace pravo::runtime
