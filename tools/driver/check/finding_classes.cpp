#include "tools/driver/check/finding_classes.h"

#include "ir/diagnostics/load.h"

namespace pravo::driver {

bool is_unused_declaration(DiagnosticKind kind) { return kind.has(diag::kUnused); }

bool is_bulk_warning(DiagnosticKind kind) {
  return is_unused_declaration(kind) || kind == diag::ModuleNotInstalled.kind;
}

Importance importance(const Finding& finding) {
  if (finding.severity == Severity::Error) return Importance::Error;
  if (is_bulk_warning(finding.kind)) return Importance::Bulk;
  return finding.kind.has(diag::kSecrets) ? Importance::Secret : Importance::Other;
}

}  // namespace pravo::driver
