// Finds the write-only arguments that the plan does not send again, although their digest differs or a planned change
// reaches them.
#pragma once

#include <map>

#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/exec/plan/stale/write_only_digests.h"

namespace pravo::runtime {

// What the walk has seen of an instance with write-only arguments.
struct WriteOnlyFacts {
  bool is_known = false;  // its configuration has no unknown value
  DigestComparisons digests{};
};

// The changes must be sorted, and the prior state must still have the recorded results of data sources.
void report_stale_write_only(const PlanParts& parts, const std::map<InstanceAddress, WriteOnlyFacts>& facts);

}  // namespace pravo::runtime
