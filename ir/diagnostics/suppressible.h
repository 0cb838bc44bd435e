// Which findings of `check` a comment, a setting or a baseline may hide: none that stops a plan.
#pragma once

#include <string>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"

namespace pravo {

// Whether every finding of this kind can be suppressed.
bool is_suppressible(const DiagnosticRow& row);
// Whether this error is lowered to a warning in some places. Only those findings can be suppressed.
bool is_sometimes_warning(const DiagnosticRow& row);
// A warning that a setting has raised to an error stays suppressible.
bool is_suppressible(DiagnosticKind kind, Severity severity);

// A suggestion for an id that does not exist.
std::string unknown_diagnostic_help(std::string_view id);

}  // namespace pravo
