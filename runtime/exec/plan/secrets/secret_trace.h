// Evaluates a planned configuration again, with marks on its likely secrets (docs/decisions/published-values.md).
#pragma once

#include <memory>

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// After the walk, whose objects it uses: it reads and opens nothing.
std::shared_ptr<SecretFlow> trace_secrets(const PlanParts& parts);

}  // namespace pravo::runtime
