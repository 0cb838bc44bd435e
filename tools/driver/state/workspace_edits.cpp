#include "tools/driver/state/workspace_edits.h"

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "ir/diagnostics/commands.h"
#include "runtime/backend/remote/client.h"
#include "runtime/state/edit.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// Where a tag selects the workspace, a recorded choice would be ignored.
bool allows_choice(const StateHost& host) {
  const std::optional<std::string> tag = find_workspace_tag(host);
  if (!tag || tag->empty()) return tag.has_value();
  Diagnostics diags;
  diags.emit({}, diag::WorkspaceTag, fmt::format("the tag `{}` selects the workspace", printable(*tag)))
      .help(fmt::format("pass `-t {}=NAME` to each command; the first apply creates the workspace", printable(*tag)));
  host.report(diags);
  return false;
}

bool create_empty_workspace(const StateHost& host, const StatePlace& place, const WorkspaceRequest& options,
                            Diagnostics& diags) {
  const std::shared_ptr<void> watch = host.signals.watch();
  return create_workspace(place, options.name, options, host.signals.stop, diags);
}

// A new workspace's state, copied from a file: the same contents under a lineage of its own.
bool fill_workspace(WorkspaceRequest options, const StatePlace& place, runtime::State contents, const StateHost& host) {
  options.state_path.clear();
  std::unique_ptr<StateSession> target =
      StateSession::open(host, options, place, options.name, "workspace-new", StateAccess::Write);
  if (!target) return false;
  // Somebody else has been faster.
  if (place.remote && (target->file().found() || !target->state.empty())) {
    target->diags.emit({}, diag::WorkspaceExists, options.name);
    return !target->flush();
  }
  target->state = std::move(contents);
  target->state.lineage.clear();
  target->state.serial = 0;
  return target->save();
}

// The state that -state names, plain or encrypted. Nothing after a diagnostic.
std::optional<runtime::State> read_named_state(const std::string& path, const StatePlace& place, Diagnostics& diags) {
  runtime::StateBackend backend = runtime::local_backend({path, "", "", place.specification});
  if (place.cipher && !runtime::is_special_file(path) &&
      runtime::looks_encrypted(runtime::read_file(path).value_or("")))
    backend.cipher = place.cipher;
  runtime::StateManager source(std::move(backend));
  std::optional<runtime::State> state = source.read(diags);
  if (state && !source.found()) diags.emit({}, diag::NoState, printable(path)).help("");
  return state;
}

// The managed objects of a state, a line each.
std::string managed_objects(const runtime::State& state) {
  std::string out;
  for (const InstanceAddress& address : runtime::instances_of(state)) {
    if (address.resource.mode != ResourceMode::Managed) continue;
    const runtime::StateInstance& instance = *state.find(address);
    if (instance.current) out += fmt::format("\n  - {}", address.to_string());
    for (const auto& [key, object] : instance.deposed)
      out += fmt::format("\n  - {} (deposed object {})", address.to_string(), key);
  }
  return out;
}

std::optional<Workspaces> list_at_place(const StateHost& host, PlaceUse use, bool keys) {
  std::optional<StatePlace> place = find_place(host, "", use, keys);
  if (!place) return std::nullopt;
  Diagnostics diags;
  std::optional<std::vector<std::string>> names = list_workspaces(*place, diags);
  host.report(diags);
  if (!names) return std::nullopt;
  return Workspaces{std::move(*place), std::move(*names)};
}

bool selects_environment(const StateHost& host, const std::string& workspace) {
  return !has_environment_option(host.environment) &&
         !environment_of_workspace(host.environment.resolve("."), workspace).empty();
}

bool has_environments(const StateHost& host) { return description_of(host.environment.resolve("."))->has_names(); }

bool select_for_user(const StateHost& host, const std::string& workspace, Diagnostics& diags) {
  if (!choose_workspace(workspace, host.environment, diags)) return false;
  if (!has_environments(host)) return true;
  // A script that names its environments gets no default for later commands, and keeps no earlier one.
  const bool is_named = has_environment_option(host.environment);
  confirm_selection(host.environment, is_named ? "" : workspace);
  if (is_named) return true;
  if (const std::string name = environment_of_workspace(host.environment.resolve("."), workspace); !name.empty())
    host.notice(fmt::format("commands without `-environment` now use the environment `{}`", name));
  return true;
}

// For a command that names a workspace: those in the backend of its environment. Selecting `default` leaves an
// environment, so that one needs none.
std::optional<Workspaces> find_workspaces_beside(const std::string& name, StateHost host, PlaceUse use, bool keys) {
  if (name == "default" && !selects_environment(host, name)) return find_workspaces(host, keys);
  if (!has_environment_option(host.environment) && has_environments(host))
    host.environment = in_workspace(host.environment, name);
  return list_at_place(host, use, keys);
}

}  // namespace

std::optional<Workspaces> find_workspaces(const StateHost& host, bool keys) {
  return list_at_place(host, PlaceUse::List, keys);
}

std::optional<std::string> find_valid_workspace(const StateHost& host) {
  std::optional<std::string> name = find_workspace(host);
  if (!name || is_workspace_name(*name)) return name;
  Diagnostics diags;
  diags.emit({}, diag::InvalidWorkspaceName, printable(*name));
  host.report(diags);
  return std::nullopt;
}

bool add_workspace(const StateHost& host, const WorkspaceRequest& options) {
  if (!allows_choice(host)) return false;
  Diagnostics diags;
  if (!is_workspace_name(options.name))
    diags.emit({}, diag::InvalidWorkspaceName, printable(options.name))
        .help("a name may contain letters, digits and `-_.~$&+=:@`");
  else if (workspace_is_overridden(host.environment) && current_workspace(host.environment) != options.name)
    diags.emit({}, diag::WorkspaceOverridden, printable(current_workspace(host.environment)));
  if (!host.report(diags)) return false;
  const std::optional<Workspaces> found = find_workspaces_beside(options.name, host, PlaceUse::Manage, /*keys=*/true);
  if (!found) return false;
  std::optional<runtime::State> contents;
  if (!options.state_path.empty())
    contents = read_named_state(host.environment.resolve(options.state_path), found->place, diags);
  if (!diags.has_errors() && llvm::is_contained(found->names, options.name))
    diags.emit({}, diag::WorkspaceExists, options.name);
  bool good = !diags.has_errors() &&
              ((contents && found->place.remote && found->place.remote->has_default()) ||
               create_empty_workspace(host, found->place, options, diags)) &&
              (!contents || fill_workspace(options, found->place, std::move(*contents), host)) &&
              select_for_user(host, options.name, diags);
  host.report(diags);
  return good;
}

std::optional<WorkspaceSwitch> switch_workspace(const StateHost& host, const WorkspaceRequest& options) {
  if (!allows_choice(host)) return std::nullopt;
  const std::optional<Workspaces> found =
      find_workspaces_beside(options.name, host, PlaceUse::Manage, /*keys=*/options.create);
  if (!found) return std::nullopt;
  Diagnostics diags;
  const std::vector<std::string>& names = found->names;
  bool created = false;
  // With `-or-create`, a pipeline that sets TF_WORKSPACE can start that workspace, and repeat the step.
  if (workspace_is_overridden(host.environment) &&
      !(options.create && options.name == current_workspace(host.environment))) {
    diags.emit({}, diag::WorkspaceOverridden, printable(current_workspace(host.environment)));
  } else if (!is_workspace_name(options.name)) {
    diags.emit({}, diag::InvalidWorkspaceName, printable(options.name))
        .help("a name may contain letters, digits and `-_.~$&+=:@`");
  } else if (options.name == current_workspace(host.environment) &&
             (!options.create || llvm::is_contained(names, options.name))) {
    // The workspace may be current only through `-environment`, or without selecting its environment yet.
    if (!has_environments(host)) return WorkspaceSwitch::Unchanged;
  } else if (!llvm::is_contained(names, options.name)) {
    if (options.create) {
      created = create_empty_workspace(host, found->place, options, diags);
    } else {
      auto report = diags.emit({}, diag::WorkspaceMissing, options.name);
      std::vector<std::string_view> views(names.begin(), names.end());
      if (std::string_view near = closest_name(options.name, views); !near.empty())
        report.help(fmt::format("did you mean `{}`? To create a new workspace, run `pravoc workspace new {}`", near,
                                options.name));
    }
  }
  bool good = !diags.has_errors() && select_for_user(host, options.name, diags);
  host.report(diags);
  if (!good) return std::nullopt;
  return created ? WorkspaceSwitch::Created : WorkspaceSwitch::Switched;
}

std::optional<std::string> delete_workspace(const StateHost& host, const WorkspaceRequest& options) {
  const std::optional<Workspaces> found = find_workspaces_beside(options.name, host, PlaceUse::List, /*keys=*/true);
  if (!found) return std::nullopt;
  const std::optional<std::string> tag = find_workspace_tag(host);
  if (!tag) return std::nullopt;
  const std::optional<std::string> current = tag->empty() ? find_valid_workspace(host) : std::nullopt;
  if (tag->empty() && !current) return std::nullopt;
  Diagnostics diags;
  if (options.name == current)
    diags.emit({}, diag::WorkspaceInUse, printable(options.name), "it is the current workspace")
        .help("switch to another workspace first with `pravoc workspace select`");
  else if (options.name == "default")
    diags.emit({}, diag::WorkspaceInUse, options.name, "the default workspace is required");
  else if (!llvm::is_contained(found->names, options.name))
    diags.emit({}, diag::WorkspaceMissing, printable(options.name))
        .help("run `pravoc workspace list` to list the workspaces");
  if (!host.report(diags)) return std::nullopt;
  // The lock is held until the state is gone.
  std::unique_ptr<StateSession> state =
      StateSession::open(host, options, found->place, options.name, "workspace-delete", StateAccess::Write);
  if (!state) return std::nullopt;
  std::string objects = managed_objects(state->state);
  if (!objects.empty() && !options.force) {
    state->diags.emit({}, diag::WorkspaceNotEmpty, options.name).note({}, "its state contains:" + objects);
    state->flush();
    return std::nullopt;
  }
  bool removed = found->place.remote ? state->file().remove(diags)
                                     : remove_workspace(resolved_backend(found->place), options.name, diags);
  host.report(diags);
  return removed ? std::optional(objects) : std::nullopt;
}

}  // namespace pravo::driver
