// Comparisons with a literal of another kind of type, such as `var.list == []`. Equality converts nothing.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"

namespace pravo::passes {

void report_constant_comparisons(const Program& program, Diagnostics& diags);

}  // namespace pravo::passes
