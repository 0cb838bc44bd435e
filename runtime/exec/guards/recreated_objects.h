// Destroys of objects that come back empty at another address, or that another address has too.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_creates(const FinishedPlan& with, std::span<Verdict> verdicts);
void object_for_second_addresses(const FinishedPlan& with, std::span<Verdict> verdicts);

}  // namespace pravo::runtime
