// Recorded dependencies follow the objects that move, which preserves the destroy order.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "runtime/state/state.h"

namespace pravo::runtime {

// Old and new addresses of resources, without keys.
using ResourceRenames = std::set<std::pair<std::string, std::string>>;

// Call it after the objects have moved. An old name is kept as well if the state still has objects under it.
void rename_dependencies(State& state, const ResourceRenames& renames);

// Dependencies name resources, so moving objects into one resource can close a cycle, which Terraform refuses. Removes
// the dependencies on a new name from everything that this resource itself depends on.
void break_cycles(State& state, const ResourceRenames& renames);

}  // namespace pravo::runtime
