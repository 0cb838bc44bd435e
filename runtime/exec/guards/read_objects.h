// Destroys of objects that a data source reads, as after a handover without `removed`.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_reads(const FinishedPlan& with, std::span<Verdict> verdicts);

}  // namespace pravo::runtime
