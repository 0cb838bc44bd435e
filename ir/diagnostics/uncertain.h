// Errors that a run may not have. `check` reports them as warnings (docs/decisions/certain-errors.md).
#pragma once

#include "ir/diagnostics/diagnostics.h"

namespace pravo {

// Whether errors of this kind depend on what a run evaluates.
bool may_be_uncertain(DiagnosticKind kind);

}  // namespace pravo
