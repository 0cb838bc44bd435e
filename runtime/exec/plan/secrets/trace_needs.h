// Tests that spare most plans a second evaluation. Both are for the time after the walk.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// If this is false, trace_secrets() would find nothing to record.
bool has_secret_source(const PlanParts& parts);

// Whether a declared secret may have come back from a provider or another state without its mark.
bool may_lose_marks(const PlanParts& parts);

}  // namespace pravo::runtime
