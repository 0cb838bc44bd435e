// Finds the write-only arguments that a planned change reaches, but that the plan does not send again.
#pragma once

#include <set>

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// `known_configs` are the instances with write-only arguments whose configuration has no unknown value. The changes
// must be sorted, and the prior state must still have the recorded results of data sources.
void report_stale_write_only(const PlanParts& parts, const std::set<InstanceAddress>& known_configs);

}  // namespace pravo::runtime
