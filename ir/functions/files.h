// Paths as the file functions take them.
#pragma once

#include <string>
#include <string_view>

#include "ir/functions/call.h"

namespace pravo::functions {

// The contents of the file that argument i names: in parts, or as a whole.
Result<bool> read_file(const Call& call, size_t i, EvalHost::TakePart take);
Result<Str> read_whole_file(const Call& call, size_t i);

}  // namespace pravo::functions
