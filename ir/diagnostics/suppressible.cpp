#include "ir/diagnostics/suppressible.h"

#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/plan_only.h"
#include "ir/diagnostics/preflight.h"

namespace pravo {

bool is_suppressible(const DiagnosticRow& row) {
  if (is_refused_by_plan(row.id) || row.id == diag::MissingInstance.row.id) return false;
  // `check` lowers these two to warnings: a file may be generated before the plan, and an object imported twice.
  return row.severity != Severity::Error || row.id == diag::MissingFile.row.id ||
         row.id == diag::DuplicateIdentity.row.id;
}

bool is_suppressible(DiagnosticKind kind, Severity severity) {
  return is_suppressible(kind.row()) && (kind != diag::DuplicateIdentity.kind || severity != Severity::Error);
}

std::string unknown_diagnostic_help(std::string_view id) {
  const std::vector<std::string_view> ids = {
#define PRAVO_DIAG(Name, row_id, severity, format, help) row_id,
#include "ir/diagnostics/diagnostics.def"
  };
  const std::string_view meant = closest_name(id, ids);
  return meant.empty() ? "`pravoc explain` lists all ids" : fmt::format("did you mean `{}`?", meant);
}

}  // namespace pravo
