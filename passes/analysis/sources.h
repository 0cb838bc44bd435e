// The backward slice of a part of a value, across modules. It goes where a mark would have come from, except into the
// conditions and keys that only select a value.
#pragma once

#include <llvm/ADT/STLFunctionalExtras.h>

#include "passes/analysis/static_modules.h"

namespace pravo::passes {

// Calls `visit` for `start` and for each instruction that it is computed from, with the index of its module. Of
// `{a = x, b = y}.a`, it visits `x` and not `y`. It may visit an instruction again for another part of its value, and
// does not go past one for which `visit` returns false.
void visit_sources(const StaticModules& modules, uint32_t module, InstId start,
                   llvm::function_ref<bool(uint32_t module, InstId id)> visit);

}  // namespace pravo::passes
