// `prevent_destroy` outlives its block (docs/decisions/recorded-protection.md).
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_protection(const FinishedPlan& with, std::span<Verdict> verdicts);
void report_unused_allowances(const FinishedPlan& with, Diagnostics& diags);
// See Plan::outdated_protections. A setting that is an expression is left out.
size_t count_outdated_protections(const Plan& plan, const passes::DependencyGraph& graph);

}  // namespace pravo::runtime
