// likely-sensitive-output: the root outputs that `sensitive-in-output` will refuse once the providers are installed.
#pragma once

#include <span>

#include "ir/diagnostics/diagnostics.h"
#include "passes/marks/mark_propagate.h"

namespace pravo::passes {

// `facts` are those of `schemas` (may be null); the index stands in for the providers that it does not know. That takes
// another propagation, so only the `suspects` among the outputs are looked at.
void report_indexed_outputs(const Program& program, const MarkFacts& facts, std::span<const OutputInfo* const> suspects,
                            SchemaSource* schemas, const SourceManager& sources, Diagnostics& diags);

}  // namespace pravo::passes
