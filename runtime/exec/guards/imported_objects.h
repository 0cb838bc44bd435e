// Imports that harm their objects.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_imports(const FinishedPlan& with, std::span<Verdict> verdicts);
void report_renamed_imports(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
