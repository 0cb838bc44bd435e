// The state that applying a plan is expected to leave. It holds unknown values, so it can be read but not stored.
#pragma once

#include "runtime/plan/plan.h"

namespace pravo::runtime {

State planned_state(const Plan& plan);

}  // namespace pravo::runtime
