// The walk that makes a plan. docs/internals/architecture.md follows an instance through its components.
#pragma once

#include "runtime/exec/core/run_context.h"
#include "runtime/exec/plan/parts/round_reads.h"
#include "runtime/exec/plan/staging/obstacle.h"

namespace pravo::runtime {

// Fills `plan`, whose prior state is the one to start from. False: it was interrupted, or has to be repeated.
bool walk_plan(const RunContext& context, provider::Registry& providers, const PlanOptions& options, Plan& plan,
               Diagnostics& diags, FoundObstacles& obstacles, RoundReads& reads);

}  // namespace pravo::runtime
