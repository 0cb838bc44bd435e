// A state as people may see it (docs/reference/secrets.md#what-is-published).
#pragma once

#include "runtime/state/registry_schemas.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// Only for display. `schemas` may be null for a state that has only outputs.
void withhold_secrets(State& state, RegistrySchemas* schemas = nullptr);

}  // namespace pravo::runtime
