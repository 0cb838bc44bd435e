// Keeps a root from destroying the objects of another root that has the same state.
#pragma once

#include <string>

#include "tools/driver/state/state_place.h"

namespace pravo::driver {

// False, after an error, if `pravoc.hcl` declares this root and another one with its state.
bool has_state_of_its_own(const StatePlace& place, const std::string& workspace, Diagnostics& diags);

// For a plan that destroys an object: warns of any other root that has its state, or may have it. With `is_strict`, the
// first is an error.
void warn_of_shared_state(const StatePlace& place, const std::string& workspace, bool is_strict, Diagnostics& diags);

}  // namespace pravo::driver
