// `$from` on a group of a specification.
#pragma once

#include <vector>

#include "passes/order/statement.h"
#include "runtime/backend/unconfirmed.h"
#include "runtime/exec/core/order.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

// Replaces each move of a group by moves of the objects that were in it. `unconfirmed` may be null.
void expand_group_moves(std::vector<passes::MoveStatement>& moves, const DependencyGraph& graph, const State& state,
                        const std::vector<ImportCandidate>* unconfirmed);

}  // namespace pravo::runtime
