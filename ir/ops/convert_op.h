// Evaluates the op `convert`, for constant folding and the interpreter alike.
#pragma once

#include "ir/program/program.h"
#include "ir/value/result.h"

namespace pravo {

// `constraint` is the second operand, or null: the `type` of an output as IR text, which may have defaults.
// Without one, objects may omit attributes as in complete_objects(), and `is_completed` tells if they do.
Result<Value> evaluate_convert_op(const Program& program, const Inst& inst, const Value& value, const Value* constraint,
                                  bool* is_completed = nullptr);

}  // namespace pravo
