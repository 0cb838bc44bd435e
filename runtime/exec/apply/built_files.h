// Files that data sources build during a plan, such as the zip of `archive_file`. A saved plan has only their digests.
#pragma once

#include "runtime/exec/core/run_context.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

// By the address of its data source, the digest of each one that a change of the plan uses.
std::map<std::string, std::string> used_built_files(const RunContext& context, const Plan& plan);
// Reports each one that a change of the plan uses, and that is missing or has other contents.
void check_built_files(const RunContext& context, const Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
