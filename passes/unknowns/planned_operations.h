// The operators and functions of the language, on planned values. A result is unknown only if a plan's would be.
#pragma once

#include <span>

#include "ir/base/operator_kinds.h"
#include "ir/functions/functions.h"
#include "passes/unknowns/planned_value.h"

namespace pravo::passes {

Planned planned_binary(PlannedValues& values, BinaryOp op, Planned left, Planned right);
Planned planned_template(PlannedValues& values, std::span<const Planned> parts);
// Of a condition that is unknown.
Planned planned_choice(PlannedValues& values, Planned condition, Planned when_true, Planned when_false);
Planned planned_call(PlannedValues& values, FunctionId function, std::span<const Planned> arguments);

}  // namespace pravo::passes
