// A selected workspace that the backend does not have. Its name may be mistyped, and an apply would then create every
// object again.
#pragma once

#include <string>

#include "frontend/inputs.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

// Warns of it or, with `ask`, lets the user select another. Returns whether another was selected.
bool check_workspace_exists(const StatePlace& place, const std::string& workspace, Diagnostics& diags,
                            const frontend::InputAsker& ask = {});

}  // namespace pravo::driver
