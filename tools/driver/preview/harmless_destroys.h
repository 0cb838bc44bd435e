// The destroys for which a pipeline need not ask a person.
#pragma once

#include "tools/driver/review/review.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

// Sets ChangeRow::is_harmless.
void mark_harmless_destroys(const Run& run, const runtime::Plan& plan, Review& review);

}  // namespace pravo::driver
