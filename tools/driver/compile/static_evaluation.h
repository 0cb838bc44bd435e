// Evaluates expressions before there is a program: module sources, backend arguments and encryption settings.
#pragma once

#include <memory>
#include <string>

#include "frontend/static_inputs.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// `roots` is as in StaticInputs. Relative paths start at `directory`. Clock and random numbers are unknown.
Result<Value> evaluate_static(Compilation& compilation, const std::string& directory, const load::Expr& expression,
                              const Value& roots);

// The result refers to the compilation.
std::shared_ptr<const frontend::StaticInputs> static_inputs(Compilation& compilation, const CompileOptions& options);

}  // namespace pravo::driver
