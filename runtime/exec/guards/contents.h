// A secret goes with its mount and a schema with its database, although the plan shows no change of either.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_contents(const FinishedPlan& with, std::span<Verdict> verdicts);

}  // namespace pravo::runtime
