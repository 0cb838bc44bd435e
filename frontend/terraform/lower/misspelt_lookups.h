// Misspelt attributes that `lookup`, `try` and `can` turn into their fallback.
#pragma once

#include "frontend/terraform/lower/shared.h"

namespace pravo::lower {

// All modules must be lowered.
void report_misspelt_lookups(Shared& shared);

}  // namespace pravo::lower
