// Plans an object whose provider has an unknown configuration, and so may read another server.
#pragma once

#include "runtime/plan/operations.h"

namespace pravo::runtime {

// Uses the state instead of an answer that would destroy the object, hides a change, or comes from an unknown address.
PlanOutput plan_with_unknown_provider(provider::Provider& provider, PlanInput input);

}  // namespace pravo::runtime
