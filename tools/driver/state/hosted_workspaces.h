// What commands must know about a state that a `cloud` block or the `remote` backend hosts. For another place these
// succeed and do nothing.
#pragma once

#include <string>

#include "runtime/backend/hosted/organization.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

// `compare` sets it for its own plan, to which it gives the workspace's variables.
inline constexpr std::string_view kComparingVariable = "PRAVO_INTERNAL_COMPARE";

// Of an optional block or record.
bool is_hosted_backend(const auto& backend) {
  return backend && (backend->type == "cloud" || backend->type == "remote");
}
// Null for another place.
remote::hosted::Organization* hosted_organization(const StatePlace& place);

// These return false after an error.
bool require_local_execution(const StatePlace& place, const std::string& workspace, Diagnostics& diags);
// Creates it if it is missing, with a warning.
bool ensure_hosted_workspace(const StatePlace& place, const std::string& workspace, Diagnostics& diags);

// How a run may open the state. Nothing after an error.
std::optional<StateAccess> access_of_run(const StatePlace& place, const std::string& workspace,
                                         const Compilation& compilation, bool writes, bool locks, Diagnostics& diags);
// For `init`: selects the workspace if there is only one. Returns whether an existing one is selected.
bool select_hosted_workspace(const StatePlace& place, Diagnostics& diags);
// For a plan that destroys objects. Until a switch to local execution, runs had other values than the defaults.
void warn_of_unused_hosted_variables(const StatePlace& place, const std::string& workspace,
                                     const Compilation& compilation, Diagnostics& diags);
// For a switch without a migration. The user never chose the workspace that a block with `name` has selected.
bool leave_hosted_workspace(const StatePlace& from, const StatePlace& to, Diagnostics& diags);
void warn_of_workspace_name(const std::string& before, const std::string& now, Diagnostics& diags);
// After its state was copied elsewhere.
void warn_of_hosted_variables(const StatePlace& place, const std::string& workspace, Diagnostics& diags);

}  // namespace pravo::driver
