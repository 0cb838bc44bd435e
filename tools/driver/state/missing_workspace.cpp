#include "tools/driver/state/missing_workspace.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "ir/base/path.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/remote.h"
#include "ir/program/target.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

bool ask_for_workspace(const Environment& environment, const std::vector<std::string>& names,
                       const std::string& workspace, Diagnostics& diags, const frontend::InputAsker& ask) {
  std::string menu;
  for (size_t i = 0; i < names.size(); ++i) menu += fmt::format("{}. {}\n  ", i + 1, names[i]);
  const std::optional<std::string> answer =
      ask({fmt::format("The selected workspace `{}` does not exist. Which one do you mean?", workspace),
           fmt::format("{}Type a number, or `{}` to start it with an empty state.", menu, workspace)});
  if (answer == workspace) return false;
  for (size_t i = 0; i < names.size(); ++i) {
    if (answer != std::to_string(i + 1)) continue;
    if (!workspace_is_overridden(environment)) return choose_workspace(names[i], environment, diags);
    diags.emit({}, diag::WorkspaceOverridden, workspace);
    return false;
  }
  diags.emit({}, diag::WorkspaceMissing, workspace).help("repeat the command, and type one of the numbers");
  return false;
}

// The workspaces of the backend. Nothing if it has `workspace`, or if that is not known.
std::optional<std::vector<std::string>> workspaces_without(const StatePlace& place, const std::string& workspace) {
  if (workspace == "default") return std::nullopt;
  // With many environments, a listing for each would take most of the time.
  if (!place.remote &&
      load::file_kind(join_path(resolved_backend(place).workspace_dir, workspace)) == load::FileKind::Directory)
    return std::nullopt;
  Diagnostics ignored;  // credentials for one state may not allow a listing
  std::optional<std::vector<std::string>> names = list_workspaces(place, ignored);
  if (names && std::ranges::count(*names, workspace) > 0) names.reset();
  return names;
}

bool is_workspace_declared(const StatePlace& place) {
  const std::optional<RootEnvironment> selected = selected_environment(place.environment);
  return selected && !selected->workspace.empty();
}

// Nothing proves that the name is new and not mistyped.
bool may_mean_another(const StatePlace& place, const std::vector<std::string>& names) {
  return !is_workspace_declared(place) &&
         std::ranges::any_of(names, [](const std::string& name) { return name != "default"; });
}

std::string creation_help(const std::string& workspace) {
  return fmt::format(
      "if the name is mistyped, correct TF_WORKSPACE or run `pravoc workspace select`; to start this workspace with an "
      "empty state, run `pravoc workspace select -or-create {}`",
      runtime::shell_word(workspace));
}

void warn_of_new_workspace(const StatePlace& place, const std::string& workspace, const std::vector<std::string>& names,
                           Diagnostics& diags) {
  auto warning =
      diags.emit({}, diag::NewWorkspace, printable(workspace), runtime::visible_line(choices(workspace, names)));
  if (is_workspace_declared(place))
    warning.help("its state starts empty; if you meant another, correct `workspace` in `pravoc.hcl`");
  else if (may_mean_another(place, names))
    warning.help(creation_help(workspace));
}

}  // namespace

bool check_workspace_exists(const StatePlace& place, const std::string& workspace, Diagnostics& diags,
                            const frontend::InputAsker& ask) {
  const std::optional<std::vector<std::string>> names = workspaces_without(place, workspace);
  if (!names) return false;
  if (ask && names->size() > 1) return ask_for_workspace(place.environment, *names, workspace, diags, ask);
  warn_of_new_workspace(place, workspace, *names, diags);
  return false;
}

bool accepts_workspace(const StatePlace& place, const std::string& workspace, Diagnostics& diags) {
  const std::optional<std::vector<std::string>> names = workspaces_without(place, workspace);
  if (!names) return true;
  if (!may_mean_another(place, *names)) {
    warn_of_new_workspace(place, workspace, *names, diags);
    return true;
  }
  diags.emit({}, diag::WorkspaceMissing, printable(workspace))
      .note({}, "the backend has " + runtime::visible_line(choices(workspace, *names)))
      .help(creation_help(workspace));
  return false;
}

}  // namespace pravo::driver
