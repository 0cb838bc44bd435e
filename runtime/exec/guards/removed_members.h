// A change may take away members that another block declares, or that the configuration never listed.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// A create needs a request, so a pre-flight check judges it.
void add_removed_members(const FinishedPlan& with, std::vector<Hazard>& out);

}  // namespace pravo::runtime
