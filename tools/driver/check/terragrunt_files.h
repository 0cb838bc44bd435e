// What Terragrunt adds to a module before it runs it (docs/reference/checking.md, "Terragrunt").
#pragma once

#include <functional>
#include <memory>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// If the loaded module needs generated files, it is replaced by the result of `load`, which then has them. A fix always
// needs them, since they may use what it changes, or pin a release. The files are recorded in its circumstances. This
// does nothing for a module that Terragrunt does not run.
void add_terragrunt_files(std::unique_ptr<Compilation>& compilation,
                          const std::function<std::unique_ptr<Compilation>()>& load, bool for_fixes);

}  // namespace pravo::driver
