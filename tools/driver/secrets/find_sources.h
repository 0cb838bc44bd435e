// The one entry to the secret sources of a root, for hover, findings and plans.
#pragma once

#include <string>

#include "passes/analysis/secret_sources.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Requires a program. `directory` is that of the root, and `schemas` may be null.
passes::SecretSources find_secret_sources(const Compilation& compilation, const std::string& directory,
                                          SchemaSource* schemas);

passes::SecretNames secret_names_of(const Compilation& compilation, const std::string& directory);
// For an evaluation with other inputs than those of the compilation.
void set_secret_inputs(passes::SecretSources& sources, const frontend::Inputs& inputs, const SourceManager& files);

}  // namespace pravo::driver
