// Shows the diagnostics of a compilation in the form that the user asked for.
#pragma once

#include <string>

#include "tools/driver/compile/compile.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Writes every diagnostic to stderr, as text.
void report_text(Session& session, const driver::Compilation& compilation);

// The document of `validate -json`.
std::string report_json(const driver::Compilation& compilation);

}  // namespace pravo::cli
