// Reports `try(x.a, fallback)` and `lookup(x, "a", fallback)` where `a` is optional, and so is null and never missing.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"

namespace pravo::passes {

void report_unreachable_fallbacks(const Program& program, Diagnostics& diags);

}  // namespace pravo::passes
