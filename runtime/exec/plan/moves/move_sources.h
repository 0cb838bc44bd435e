// Checks that the source of a `moved` block is no longer configured. Otherwise another object would take its place, and
// the moved one would escape its `prevent_destroy`.
#pragma once

#include <span>

#include "passes/order/statement.h"
#include "runtime/exec/core/instance_table.h"
#include "runtime/exec/core/order.h"

namespace pravo::runtime {

// For after a walk, when `count` and `for_each` are known.
void check_move_sources(std::span<const passes::MoveStatement> moves, Interpreter& interpreter,
                        const DependencyGraph& graph, InstanceTable& instances, Diagnostics& diags);

}  // namespace pravo::runtime
