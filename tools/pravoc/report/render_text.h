// Diagnostics for people: the message, the source line with the place marked, the path of a leak step by
// step, and what to do.
#pragma once

#include <string>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"
#include "tools/driver/check/finding_builder.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

struct RenderContext {
  const SourceManager& sources;
  std::string prefix;  // put before file names: the checked directory, as the user named it, with a `/`
  const Terminal& terminal;
  mutable driver::FindingBuilder findings{sources, driver::prefixed_paths(prefix)};
};

std::string_view severity_word(Severity severity);

// "main.tf:3:10", with the prefix.
std::string place_text(const RenderContext& context, SourceRange range);
std::string place_text(const driver::FindingLocation& location);

std::string render_trace(const Terminal& terminal, const std::vector<driver::FindingRemark>& trace,
                         std::string_view gutter);
std::string render_text(const RenderContext& context, const Diagnostic& diagnostic);
std::string render_text(const Terminal& terminal, const driver::Finding& finding);

// The message and its place alone, in one line.
std::string render_compact(const RenderContext& context, const Diagnostic& diagnostic);

// One line a diagnostic, `file:line:column: severity: message [id]`, notes and trace as further lines: for
// editors' error matchers and golden tests.
std::string render_line(const RenderContext& context, const Diagnostic& diagnostic);
std::string render_line(const driver::Finding& finding);

}  // namespace pravo::cli
