// What `validate` does after compiling. Pipelines depend on the verdict of `terraform validate`, so an error of the
// static checks that Terraform would not run into becomes a warning. See docs/decisions/validate-verdict.md.
#pragma once

#include <atomic>

#include "runtime/interp/source_compiler.h"
#include "runtime/provider/provider.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

struct ValidationHost {
  provider::Registry& providers;
  runtime::SourceCompiler& templates;
  const std::atomic<int>& stop;
};

// Compiles a loaded configuration, which must keep its syntax, and asks its providers. False: it was interrupted.
bool validate_loaded(Compilation& compilation, const CompileOptions& options, const ValidationHost& host);

}  // namespace pravo::driver
