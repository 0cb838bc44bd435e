// Resolves the module calls whose target depends on the path of calls: those with a computed `source` or `version`
// (docs/decisions/dialects.md), and those of remote modules, which `init` installs once for each path. Computed
// entries of `required_providers` depend on the path too.
#pragma once

#include <cstdint>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/load/static_scope.h"

namespace pravo::load {

// Sets `status` and `target` of a call whose source is known, and appends the modules that it reaches. `path` is that
// of the call: "a.b".
using CallResolver = llvm::function_ref<void(uint32_t caller, ModuleCall& call, const std::string& path)>;

// The modules that constant sources reach are loaded already. `root_path` is the path of calls to the root. A module
// whose calls differ between its callers is copied, so the indexes of all modules but the root may change.
void resolve_computed_calls(StaticContext& context, const std::string& root_path, CallResolver resolve);

}  // namespace pravo::load
