// Warnings about values that a plan does not know: a `count` or `for_each` that is unknown in the first plan, and a
// module's `depends_on` that makes an argument unknown whose change replaces a resource. Each has the value's path.
#pragma once

#include <map>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"
#include "ir/schema/schema.h"
#include "passes/analysis/module_index.h"

namespace pravo::passes {

// For the Terraform language. `schemas` may be null.
void report_unknown_values(const Program& program, const ModuleIndex& modules, SchemaSource* schemas,
                           Diagnostics& diags);
// Only the first kind, with values for the root's variables. The others have their defaults.
void report_unknown_expansions(const Program& program, const ModuleIndex& modules, SchemaSource* schemas,
                               const std::map<NameId, Value>& inputs, Diagnostics& diags);

}  // namespace pravo::passes
