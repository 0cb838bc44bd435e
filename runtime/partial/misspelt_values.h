// Misspelt optional attributes in values whose text the front end cannot follow: untyped variables and decoded files.
#pragma once

#include <string_view>

#include "ir/program/program.h"

namespace pravo::runtime {

// An optional attribute in `type` that `value` lacks, while it has a similar one that the program never names. Empty if
// there is none.
std::string_view misspelt_optional_attribute(const Program& program, const Value& value, const Type& type);

}  // namespace pravo::runtime
