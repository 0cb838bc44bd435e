#include "ir/diagnostics/uncertain.h"

#include <algorithm>

#include "ir/diagnostics/lower.h"

namespace pravo {

bool may_be_uncertain(DiagnosticKind kind) {
  static constexpr DiagnosticKind kOfEvaluation[] = {diag::AmbiguousKey.kind,       diag::ArgumentCount.kind,
                                                     diag::ArgumentType.kind,       diag::ForEachType.kind,
                                                     diag::InconsistentArms.kind,   diag::MissingInstanceKey.kind,
                                                     diag::NoAttributes.kind,       diag::NoElements.kind,
                                                     diag::NoSuchAttribute.kind,    diag::NotIterable.kind,
                                                     diag::OutputType.kind,         diag::TemplateNotReference.kind,
                                                     diag::UndeclaredOutput.kind,   diag::UnexpectedInstanceKey.kind,
                                                     diag::UnknownFunction.kind,    diag::UnknownMetaAttribute.kind,
                                                     diag::UnsuitableArgument.kind, diag::WrongType.kind};
  // By id, because find_diagnostic() has its own copy of each row.
  return kind.has(diag::kSensitiveLeak) || std::ranges::count(kOfEvaluation, diagnostic_id(kind), diagnostic_id) > 0;
}

}  // namespace pravo
