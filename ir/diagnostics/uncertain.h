// Errors that a run may not have, and that `terraform validate` does not find. `check` reports them as warnings
// (docs/decisions/certain-errors.md).
#pragma once

#include <string_view>

#include "ir/diagnostics/diagnostics.h"

namespace pravo {

// The `subject` of such an error.
inline constexpr std::string_view kUncertain = "uncertain";

// Whether errors of this kind depend on what a run evaluates.
bool may_be_uncertain(DiagnosticKind kind);

inline bool is_uncertain_error(const Diagnostic& d) {
  return d.severity == Severity::Error && d.subject == kUncertain && may_be_uncertain(d.kind);
}

}  // namespace pravo
