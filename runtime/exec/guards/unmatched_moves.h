// Moves that do not keep their objects: they point at nothing, or a replacement follows.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_moves(const FinishedPlan& with, std::span<Verdict> verdicts);

}  // namespace pravo::runtime
