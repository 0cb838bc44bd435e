// A fault in a downloaded module is nothing that its user can mend, so it counts only where the root reaches it.
// Evaluation finds those, and reports them at the call.
#pragma once

#include <vector>

#include "tools/driver/check/finding.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// After lowering. If a downloaded module has a `latent-fault`, replaces the program with one that fails there when it
// is evaluated.
void expose_downloaded_faults(Compilation& c);

// Before the evaluation. Drops the faults of downloaded modules that a run need not meet.
void leave_downloaded_faults_to_evaluation(Compilation& c);

// Each call and each root has its own copy of a module. Call it after a baseline, which has an entry for each.
void merge_downloaded_copies(std::vector<Finding>& findings);

}  // namespace pravo::driver
