#include "ir/diagnostics/finding_class.h"

#include <algorithm>

namespace pravo {

std::optional<FindingClass> find_class(std::string_view name) {
  const auto found = std::ranges::find(kFindingClassNames, name);
  if (found == kFindingClassNames.end()) return std::nullopt;
  return static_cast<FindingClass>(found - kFindingClassNames.begin());
}

FindingClass class_of(const Diagnostic& diagnostic) {
  const DiagnosticKind kind = diagnostic.kind;
  const Severity severity = diagnostic.severity;
  const Doubt doubt = diagnostic.doubt;
  if (severity == Severity::Error) return FindingClass::Error;
  if (kind.has(diag::kUnchecked) || doubt == Doubt::Checkout) return FindingClass::Unchecked;
  if (severity == Severity::Note || kind.has(diag::kNoRemedy) || doubt == Doubt::Library || doubt == Doubt::Harmless)
    return FindingClass::Advice;
  // A value that only may be sensitive is no proof of a failure.
  if (doubt == Doubt::Values && kind.has(diag::kSecrets)) return FindingClass::Secret;
  if (diagnostic_severity(kind) == Severity::Error || kind.has(diag::kFailure | diag::kFailsPlan | diag::kPlanOnly))
    return FindingClass::Failure;
  if (kind.has(diag::kMistake)) return FindingClass::Mistake;
  return kind.has(diag::kSecrets) ? FindingClass::Secret : FindingClass::Advice;
}

}  // namespace pravo
