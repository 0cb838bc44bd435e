#include "tools/driver/check/finding_classes.h"

#include <algorithm>
#include <string_view>

#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"

namespace pravo::driver {

namespace {

// By the id, so that a new diagnostic needs no entry here.
bool is_about_secrets(DiagnosticKind kind) {
  constexpr std::string_view kWords[] = {"secret", "sensitive", "ephemeral"};
  return std::ranges::any_of(
      kWords, [&](std::string_view word) { return diagnostic_id(kind).find(word) != std::string_view::npos; });
}

}  // namespace

bool is_unused_declaration(DiagnosticKind kind) {
  return kind == diag::UnusedVariable.kind || kind == diag::UnusedLocal.kind || kind == diag::UnusedData.kind;
}

bool is_bulk_warning(DiagnosticKind kind) {
  return is_unused_declaration(kind) || kind == diag::ModuleNotInstalled.kind;
}

Importance importance(const Finding& finding) {
  if (finding.severity == Severity::Error) return Importance::Error;
  if (is_bulk_warning(finding.kind)) return Importance::Bulk;
  return is_about_secrets(finding.kind) ? Importance::Secret : Importance::Other;
}

}  // namespace pravo::driver
