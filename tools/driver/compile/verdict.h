// Decides the severity of each diagnostic from its row and the circumstances of its compilation
// (docs/decisions/certain-errors.md).
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// From here on, an error that will be reported as a warning, or not at all, stops no phase.
void tolerate_lowered_errors(Compilation& c);

// The same for the errors that have been reported so far, although they stay errors.
void tolerate_reported_errors(Compilation& c);

// Whether a diagnostic will be an error, by the circumstances that are known so far.
bool will_have_errors(const Compilation& c);

// Gives each diagnostic its final severity and wording, drops those that the circumstances refute, and sorts the rest.
// Call it once, after the last phase.
void apply_verdicts(Compilation& c);

// Whether it says that git-crypt has encrypted a file.
bool is_encrypted_file(const Diagnostic& d);

}  // namespace pravo::driver
