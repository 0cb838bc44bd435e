// Shows the diagnostics of a compilation in the form that the user asked for.
#pragma once

#include <string>

#include "tools/driver/compile/compile.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Writes every diagnostic to stderr, as text.
void report_text(Session& session, const driver::Compilation& compilation);

// Writes an error of the command itself, which has no location, with the id of `kind`. Sets the exit code.
void report_error(Session& session, DiagnosticKind kind, std::string message);
// The same for a mistake in the command line, the only error without an id. Prefer to throw CLI::ValidationError.
void report_usage_error(Session& session, const std::string& message);

}  // namespace pravo::cli
