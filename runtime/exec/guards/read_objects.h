// Destroys of objects that a data source reads, as after a handover without `removed`.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_reads(const FinishedPlan& with, std::span<Verdict> verdicts);
// The data sources that the plan has read, and those that its apply will read. The result is in `after`.
void for_each_read(const Plan& plan, llvm::function_ref<void(const InstanceChange&)> visit);

}  // namespace pravo::runtime
