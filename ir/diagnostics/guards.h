// The rows of ir/diagnostics/guards.def, as emit() takes them.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/runtime.h"

namespace pravo::diag {
#define PRAVO_DIAG PRAVO_DIAG_ROW
#include "ir/diagnostics/guards.def"
#undef PRAVO_DIAG
}  // namespace pravo::diag
