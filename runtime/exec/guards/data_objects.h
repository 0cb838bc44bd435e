// The destroys of objects that hold data or keys (docs/reference/safeguards.md#objects-that-hold-data).
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

// One for each destroy with a stake, whether it is asked for or not.
void add_losses(const FinishedPlan& with, std::span<const Verdict> verdicts, std::vector<Hazard>& out);
void object_for_deferred_reads(const FinishedPlan& with, std::span<Verdict> verdicts);
void report_unknown_data_types(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
