#include "tools/driver/check/finding_classes.h"

#include <llvm/ADT/STLExtras.h>

#include "ir/diagnostics/cue_eval.h"
#include "ir/diagnostics/dialect.h"
#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/flow.h"
#include "ir/diagnostics/index.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/syntax.h"

namespace pravo::driver {

namespace {

constexpr DiagnosticKind kFailures[] = {
    diag::DisabledInstance.kind,    diag::EnvironmentLacksValue.kind, diag::InstancesUnknown.kind,
    diag::LatentFault.kind,         diag::LikelySensitiveOutput.kind, diag::MisspeltArgument.kind,
    diag::MisspeltType.kind,        diag::PlanWouldFail.kind,         diag::ProviderRejects.kind,
    diag::RemoteOutputMissing.kind, diag::SameUniqueName.kind,        diag::SchemaMismatch.kind,
    diag::UnknownWriteOnly.kind,    diag::ApplyWouldFail.kind,
};

constexpr DiagnosticKind kMistakes[] = {
    diag::CaughtArgumentCount.kind, diag::CaughtIteratorAttribute.kind, diag::CaughtUnknownFunction.kind,
    diag::ConstantComparison.kind,  diag::DependsOnReplaces.kind,       diag::MisreadFile.kind,
    diag::MisspeltAttribute.kind,   diag::MisspeltLookup.kind,          diag::PolicyUnknownName.kind,
    diag::RepeatedKey.kind,         diag::SpecDollarInterpolation.kind, diag::SpecNoEffect.kind,
    diag::SurplusAttribute.kind,    diag::SurprisingResult.kind,        diag::UndeclaredVariableValue.kind,
};

// These errors are warnings when they come from the machine or the checkout.
constexpr DiagnosticKind kCheckoutErrors[] = {diag::FileNotText.kind, diag::ModuleDirectoryMissing.kind,
                                              diag::UnsupportedVersion.kind};

bool predicts_failure(DiagnosticKind kind) {
  if (diagnostic_severity(kind) == Severity::Error)
    return !kind.has(diag::kRootOnly) && !llvm::is_contained(kCheckoutErrors, kind);
  return kind.has(diag::kFailsPlan | diag::kPlanOnly) || llvm::is_contained(kFailures, kind);
}

}  // namespace

bool is_unused_declaration(DiagnosticKind kind) { return kind.has(diag::kUnused); }

bool is_bulk_warning(DiagnosticKind kind) {
  return is_unused_declaration(kind) || kind == diag::ModuleNotInstalled.kind;
}

Importance importance(const Finding& finding) {
  if (finding.severity == Severity::Error) return Importance::Error;
  if (predicts_failure(finding.kind)) return Importance::Failure;
  if (llvm::is_contained(kMistakes, finding.kind) && finding.severity != Severity::Note) return Importance::Mistake;
  if (is_bulk_warning(finding.kind)) return Importance::Bulk;
  if (finding.kind == diag::SecretStaysInState.kind && finding.severity == Severity::Note)
    return Importance::SecretWithoutRemedy;
  if (!finding.kind.has(diag::kSecrets)) return Importance::Other;
  return finding.fixes.empty() ? Importance::Secret : Importance::SecretWithFix;
}

}  // namespace pravo::driver
