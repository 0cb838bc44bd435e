// Warnings for deprecated variables that get a value, and for the use of deprecated outputs and of what a provider
// has deprecated.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/deprecation_scope.h"
#include "ir/program/program.h"
#include "ir/schema/schema.h"

namespace pravo::passes {

// `schemas` may be null.
void report_deprecations(const Program& program, SchemaSource* schemas, DeprecationScope scope, Diagnostics& diags);

// For a variable of the root module that a run was given a value for.
void report_deprecated_input(const Program& program, const VariableInfo& variable, Diagnostics& diags);

}  // namespace pravo::passes
