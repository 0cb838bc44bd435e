// The hazards of verdicts. Each says how to keep the object, and how to confirm its destroy.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

// "to keep the object, ..."
std::string how_to_forget(const FinishedPlan& with, const InstanceChange& destroy);
void add_objections(const FinishedPlan& with, std::span<const Verdict> verdicts, std::vector<Hazard>& out);

}  // namespace pravo::runtime
