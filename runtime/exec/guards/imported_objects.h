// Imports that harm their objects.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_imports(const FinishedPlan& with, std::span<Verdict> verdicts);
void add_renamed_imports(const FinishedPlan& with, std::vector<Hazard>& out);

}  // namespace pravo::runtime
