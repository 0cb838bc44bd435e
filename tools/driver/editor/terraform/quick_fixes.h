// Edits that only a person should choose: they add a declaration or a value to fill in, or remove what callers may use.
#pragma once

#include <optional>

#include "tools/driver/editor/terraform/project.h"

namespace pravo::driver::editor::terraform {

bool may_have_quick_fix(DiagnosticKind kind);

// For a finding of this kind at `span` of the document.
std::optional<QuickFix> quick_fix(Project& project, const Document& document, DiagnosticKind kind, Span span);

}  // namespace pravo::driver::editor::terraform
