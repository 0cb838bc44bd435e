// Finds the errors of the passes that a run may not have (ir/diagnostics/uncertain.h).
#pragma once

#include <cstddef>

#include "ir/diagnostics/diagnostics.h"
#include "ir/schema/schema.h"
#include "passes/analysis/module_index.h"

namespace pravo::passes {

// Sets their subject. The diagnostics before `first` are those of earlier phases. `schemas` may be null.
void tag_uncertain_errors(const Program& program, const ModuleIndex& modules, SchemaSource* schemas, size_t first,
                          Diagnostics& diags);

}  // namespace pravo::passes
