// A long list of dependencies is recorded without the indirect ones, so the destroy order would break where an object
// leaves the state before its dependents.
#pragma once

#include <span>

#include "runtime/state/state.h"

namespace pravo::runtime {

// Adds the dependencies of these instances to the objects that depend on them. Call it while they are in the state.
void inherit_dependencies(State& state, std::span<const InstanceAddress> leaving);

}  // namespace pravo::runtime
