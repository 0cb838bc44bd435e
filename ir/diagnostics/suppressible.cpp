#include "ir/diagnostics/suppressible.h"

#include <vector>

#include <fmt/format.h>

namespace pravo {

bool is_suppressible(const DiagnosticRow& row) {
  if (row.has(diag::kPlanOnly | diag::kFailsPlan)) return false;
  return row.severity != Severity::Error || row.has(diag::kWarningInCheck);
}

bool is_sometimes_warning(const DiagnosticRow& row) {
  return row.has(diag::kSometimesWarning) || may_be_uncertain(DiagnosticKind(&row));
}

bool is_suppressible(DiagnosticKind kind, Severity severity) {
  return is_suppressible(kind.row()) || (severity != Severity::Error && is_sometimes_warning(kind.row()));
}

std::string unknown_diagnostic_help(std::string_view id) {
  const std::vector<std::string_view> ids = {
#define PRAVO_DIAG(Name, row_id, severity, format, help, ...) row_id,
#include "ir/diagnostics/diagnostics.def"
  };
  const std::string_view meant = closest_name(id, ids);
  return meant.empty() ? "`pravoc explain` lists all ids" : fmt::format("did you mean `{}`?", meant);
}

}  // namespace pravo
