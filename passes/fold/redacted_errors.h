// Keeps likely secrets out of the errors of constant evaluation.
#pragma once

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/diagnostics/diagnostics.h"
#include "passes/analysis/secret_marker.h"

namespace pravo::passes {

// Runs `find` without a marker, which decides what is reported. If it finds anything, a run with one gives the
// messages.
void report_redacted(const Program& program, Diagnostics& diags,
                     llvm::function_ref<void(Diagnostics&, SecretMarker*)> find);

}  // namespace pravo::passes
