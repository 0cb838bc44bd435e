// Destroys of objects that come back empty at another address, or that another address has too.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_creates(const FinishedPlan& with, std::span<Verdict> verdicts);
void object_for_second_addresses(const FinishedPlan& with, std::span<Verdict> verdicts);

// A replacement has got the id of the object that it replaces. Deleting the deposed one would delete both.
void forget_deposed_twins(Plan& plan, const RunContext& context, const PlanOptions& options,
                          provider::Registry& providers);

}  // namespace pravo::runtime
