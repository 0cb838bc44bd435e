// The diagnostics of verdicts. Each says how to keep the object, and how to confirm its destroy.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

// "to keep the object, ..."
std::string how_to_forget(const FinishedPlan& with, const InstanceChange& destroy);
void report_wanted_objects(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
