// OpenTofu moves a module's objects when its call gains or loses `count`, as both dialects do for resources.
#pragma once

#include <vector>

#include "passes/order/statement.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// Adds the moves between `module.m` and `module.m[0]` that the state needs: in OpenTofu's dialect for any call, and
// otherwise for calls with `enabled`. A call that one of the `statements` names gets none.
void add_implied_module_moves(const passes::StaticModules& modules, const State& state,
                              std::vector<passes::MoveStatement>& statements);

}  // namespace pravo::runtime
