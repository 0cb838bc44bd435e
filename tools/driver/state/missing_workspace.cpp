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

}  // namespace

bool check_workspace_exists(const StatePlace& place, const std::string& workspace, Diagnostics& diags,
                            const frontend::InputAsker& ask) {
  if (workspace == "default") return false;
  // With many environments, a listing for each would take most of the time.
  if (!place.remote &&
      load::file_kind(join_path(resolved_backend(place).workspace_dir, workspace)) == load::FileKind::Directory)
    return false;
  Diagnostics ignored;  // credentials for one state may not allow a listing
  const std::optional<std::vector<std::string>> names = list_workspaces(place, ignored);
  if (!names || std::ranges::count(*names, workspace) > 0) return false;
  if (ask && names->size() > 1) return ask_for_workspace(place.environment, *names, workspace, diags, ask);
  auto warning =
      diags.emit({}, diag::NewWorkspace, printable(workspace), runtime::visible_line(choices(workspace, *names)));
  if (const auto selected = selected_environment(place.environment); selected && !selected->workspace.empty())
    warning.help("its state starts empty; if you meant another, correct `workspace` in `pravoc.hcl`");
  return false;
}

}  // namespace pravo::driver
