// Finds the errors of the passes that a run may not have (docs/decisions/certain-errors.md).
#pragma once

#include <map>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"
#include "ir/schema/schema.h"

namespace pravo::passes {

// Those of `errors` that are about `program` and cannot be proved for every run, or for those with `inputs` as
// root variables. `schemas` may be null.
std::vector<Diagnostic> uncertain_errors(const Program& program, SchemaSource* schemas, std::vector<Diagnostic> errors,
                                         const std::map<NameId, Value>* inputs = nullptr);

}  // namespace pravo::passes
