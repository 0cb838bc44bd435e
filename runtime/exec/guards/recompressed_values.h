// `base64gzip` gives other bytes in other releases, which a provider takes for a change.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// Warns of each update or replacement with a string that changes only in its compression. Of a sensitive string this
// tells what any plan tells: whether it has changed.
void report_recompressed_values(const FinishedPlan& with, Diagnostics& diags);

}  // namespace pravo::runtime
