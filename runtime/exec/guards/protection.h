// `prevent_destroy` outlives its block (docs/decisions/recorded-protection.md).
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_protection(const FinishedPlan& with, std::span<Verdict> verdicts);
void report_unused_allowances(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
