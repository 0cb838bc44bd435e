// Files that data sources build during a plan, such as the zip of `archive_file`. A saved plan has only their digests.
#pragma once

#include "runtime/exec/core/run_context.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

// By the address of its data source, the digest of each one that a change of the plan may use.
std::map<std::string, std::string> used_built_files(const RunContext& context, const Plan& plan);
// Reports each one that is missing or has other contents: as an error if a change is proved to need it, and as a
// warning if it may.
void check_built_files(const RunContext& context, const Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
