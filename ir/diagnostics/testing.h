// The rows of ir/diagnostics/testing.def, as emit() takes them.
#pragma once

#include "ir/diagnostics/diagnostics.h"

namespace pravo::diag {
#define PRAVO_DIAG PRAVO_DIAG_ROW
#include "ir/diagnostics/testing.def"
#undef PRAVO_DIAG
}  // namespace pravo::diag
