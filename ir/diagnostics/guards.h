// The rows of ir/diagnostics/guards.def, as emit() takes them.
#pragma once

#include <optional>

#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/runtime.h"

namespace pravo::diag {
#define PRAVO_DIAG PRAVO_DIAG_ROW
#include "ir/diagnostics/guards.def"
#undef PRAVO_DIAG

// The kind with this id, if it says that a destroyed object is still wanted. Every view of a plan repeats these.
inline std::optional<DiagnosticKind> kind_of_loss(std::string_view id) {
  for (const DiagnosticKind kind :
       {ProtectedDestroy.kind, ImportDestroyed.kind, MoveUnmatched.kind, MoveMissing.kind, MoveReplaced.kind,
        DestroyStillUsed.kind, ModuleKeyChanged.kind, DataDestroyed.kind, ReplacedByDeferredRead.kind})
    if (id == diagnostic_id(kind)) return kind;
  return std::nullopt;
}
inline bool reports_loss(std::string_view id) { return kind_of_loss(id).has_value(); }
}  // namespace pravo::diag
