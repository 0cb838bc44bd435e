// A list of diagnostics as text, shortened as -compact-warnings, -consolidate-warnings and -consolidate-errors ask.
#pragma once

#include <string>
#include <vector>

#include "tools/pravoc/report/render_text.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

std::string render_list(const RenderContext& context, const Display& display, std::vector<Diagnostic> diagnostics);

// Says how to run a command of the help from outside of the root in `directory`, which may be empty.
void add_directory_note(const std::string& directory, bool has_environment, Diagnostic& d);

// Joins the diagnostics that the instances of one block repeat, unless consolidation is set for their severity.
std::vector<Diagnostic> join_instances(const Diagnostics& diags, const Display& display);

}  // namespace pravo::cli
