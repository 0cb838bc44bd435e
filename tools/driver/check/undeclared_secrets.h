// Values that may be secrets although nothing declares them sensitive. The findings of evaluation quote values, and are
// published more widely than the errors of a plan.
#pragma once

#include "runtime/interp/interpreter.h"

namespace pravo::driver {

// Marks as sensitive what is named like a secret or looks random, and the files that mention a secret. Only the sources
// are guessed: the marks then follow every transformation.
runtime::ValueMarker undeclared_secret_marker(const Program& program);

}  // namespace pravo::driver
