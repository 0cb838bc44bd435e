#include "tools/driver/check/finding_classes.h"

#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"

namespace pravo::driver {

bool is_unused_declaration(DiagnosticKind kind) { return kind.has(diag::kUnused); }

bool is_bulk_warning(DiagnosticKind kind) {
  return is_unused_declaration(kind) || kind == diag::ModuleNotInstalled.kind;
}

Importance importance(const Finding& finding) {
  if (finding.severity == Severity::Error) return Importance::Error;
  if (is_bulk_warning(finding.kind)) return Importance::Bulk;
  if (finding.kind == diag::SecretStaysInState.kind && finding.severity == Severity::Note)
    return Importance::SecretWithoutRemedy;
  if (!finding.kind.has(diag::kSecrets)) return Importance::Other;
  return finding.fixes.empty() ? Importance::Secret : Importance::SecretWithFix;
}

}  // namespace pravo::driver
