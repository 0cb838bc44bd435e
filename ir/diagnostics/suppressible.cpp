#include "ir/diagnostics/suppressible.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/plan_only.h"
#include "ir/diagnostics/preflight.h"

namespace pravo {

bool is_suppressible(const DiagnosticRow& row) {
  if (is_refused_by_plan(row.id) || row.id == diag::MissingInstance.row.id) return false;
  // In `check` a missing file is a warning, since it may be generated before the plan.
  return row.severity != Severity::Error || row.id == diag::MissingFile.row.id;
}

bool is_sometimes_warning(const DiagnosticRow& row) {
  // An object may be imported twice. The others are errors in a root, and warnings in what looks like a library.
  constexpr std::string_view kIds[] = {diag::DuplicateIdentity.row.id, diag::SensitiveInOutput.row.id,
                                       diag::EphemeralRootOutput.row.id, diag::DeprecatedRootOutput.row.id,
                                       diag::ProviderNotConfigured.row.id};
  return std::ranges::count(kIds, row.id) > 0;
}

bool is_suppressible(DiagnosticKind kind, Severity severity) {
  return is_suppressible(kind.row()) || (severity != Severity::Error && is_sometimes_warning(kind.row()));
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
