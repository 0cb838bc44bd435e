// Completes the part of a plan that is for its reviewers.
#pragma once

#include "runtime/plan/plan.h"
#include "runtime/run.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// As in ReviewRecord.
std::string name_of_root(const Environment& environment);

// Those among the inputs and the literals, with marks.
std::vector<Value> likely_secrets(const Compilation& compilation);

// The diagnostics of a run as they may be published. `plan` is null if the run has failed without one.
Diagnostics published_diagnostics(const Compilation& compilation, const Diagnostics& diags, const runtime::Plan* plan);
// Adds those of them that reviewers have to see.
void add_findings(const Compilation& compilation, const Diagnostics& published, std::vector<runtime::PlanFinding>& out);

// Decides what the views of the plan withhold and, if the options ask for that, what its apply records.
void add_redactions(runtime::Plan& plan, const runtime::PlanOptions& options, provider::Registry& providers);

}  // namespace pravo::driver
