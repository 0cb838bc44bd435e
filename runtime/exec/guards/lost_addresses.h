// Objects that leave the state because no block has their address.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void report_forgotten(const FinishedPlan& with, Diagnostics& diags);
void object_for_module_keys(const FinishedPlan& with, std::span<Verdict> verdicts);

}  // namespace pravo::runtime
