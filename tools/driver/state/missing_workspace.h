// A selected workspace that the backend does not have. Its name may be mistyped, and an apply would then create every
// object again.
#pragma once

#include <string>

#include "frontend/inputs.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

// For `init`, which has to pass before `workspace new` can run. Warns of it or, with `ask`, lets the user select
// another. Returns whether another was selected.
bool check_workspace_exists(const StatePlace& place, const std::string& workspace, Diagnostics& diags,
                            const frontend::InputAsker& ask);

// For a run. False, after an error, if another workspace may be meant. The first named workspace of a backend, and one
// that `pravoc.hcl` declares, get a warning.
bool accepts_workspace(const StatePlace& place, const std::string& workspace, Diagnostics& diags);

// Whether a lock leaves a directory or an empty blob, after which the backend lists the workspace.
inline bool lock_creates_workspace(const StatePlace& place) { return !place.remote || place.type == "azurerm"; }

}  // namespace pravo::driver
