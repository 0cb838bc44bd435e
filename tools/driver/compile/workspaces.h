// Workspaces: several states of one configuration. Their names are directories of the local backend, and the current
// one is recorded in the data directory, as Terraform does.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/terraform/load/backend.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

// `.terraform`, or what TF_DATA_DIR names in its place.
std::string data_directory(const Environment& environment);

// The name of the current workspace: that of `-environment`, else TF_WORKSPACE, else `.terraform/environment`, else
// "default".
std::string current_workspace(const Environment& environment);
// The workspace that the user has chosen with TF_WORKSPACE or `workspace select`; empty if there is none.
std::string chosen_workspace(const Environment& environment);
// The workspace of a command: the value of `tag` among the `tags` of -t, or the current one if `tag` is empty. Nothing,
// after an error, if the tag does not name exactly one.
std::optional<std::string> selected_workspace(std::string_view tag, const std::vector<std::string>& tags,
                                              const Environment& environment, Diagnostics& diags);
// Whether TF_WORKSPACE decides, so that nothing can be chosen.
bool workspace_is_overridden(const Environment& environment);
// Records the choice of a workspace. False, after a diagnostic, when that cannot be written.
bool choose_workspace(std::string_view name, const Environment& environment, Diagnostics& diags);

// Letters, digits and what a path segment of a URL may hold without being escaped.
bool is_workspace_name(std::string_view name);

// Where a specification keeps its states.
load::LocalBackend specification_backend();
// Where the state of a workspace is.
std::string workspace_state_path(const load::LocalBackend& backend, std::string_view name);
// "default" and those that have a directory, sorted by name after it.
std::vector<std::string> workspace_names(const load::LocalBackend& backend);
// Makes or removes the directory of a workspace other than "default". False after a diagnostic.
bool make_workspace(const load::LocalBackend& backend, std::string_view name, Diagnostics& diags);
bool remove_workspace(const load::LocalBackend& backend, std::string_view name, Diagnostics& diags);

}  // namespace pravo::driver
