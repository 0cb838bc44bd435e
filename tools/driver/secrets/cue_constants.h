// CUE folds constants before the IR, where no mark can follow them. This finds those that were made of secrets.
#pragma once

#include "passes/analysis/secret_sources.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Fills in SecretSources::constants of a specification, which it evaluates again. `schemas` may be null.
void add_secret_constants(const Compilation& compilation, SchemaSource* schemas, passes::SecretSources& out);

}  // namespace pravo::driver
