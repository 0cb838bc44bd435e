// The rows of ir/diagnostics/guards.def, as emit() takes them.
#pragma once

#include "ir/diagnostics/diagnostics.h"

namespace pravo::diag {
#define PRAVO_DIAG PRAVO_DIAG_ROW
#include "ir/diagnostics/guards.def"
#undef PRAVO_DIAG

// Whether it says that a destroyed object is still wanted. Every view of a plan repeats these, with their help.
inline bool reports_loss(std::string_view id) {
  for (const DiagnosticKind kind : {ProtectedDestroy.kind, ImportDestroyed.kind, MoveUnmatched.kind, MoveMissing.kind,
                                    MoveReplaced.kind, DestroyStillUsed.kind})
    if (id == diagnostic_id(kind)) return true;
  return id == "module-key-changed";
}
}  // namespace pravo::diag
