// likely-sensitive-output: the root outputs that `sensitive-in-output` will refuse once the providers are installed.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "passes/marks/mark_propagate.h"

namespace pravo::passes {

// `facts` are those of `schemas` (may be null); the index stands in for the providers that it does not know.
void report_indexed_outputs(const Program& program, const MarkFacts& facts, SchemaSource* schemas,
                            const SourceManager& sources, Diagnostics& diags);

}  // namespace pravo::passes
