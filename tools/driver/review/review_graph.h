// The dependency graph of a review.
#pragma once

#include <vector>

#include "runtime/exec/graph/operation_graph.h"
#include "runtime/plan/plan.h"
#include "tools/driver/review/review.h"

namespace pravo::driver {

// The blocks of `configuration`, which may be empty, and those that only the plan has, with the dependencies that the
// state records for them.
std::vector<ReviewNode> review_graph(const runtime::Plan& plan, const runtime::OperationGraph& configuration);

}  // namespace pravo::driver
