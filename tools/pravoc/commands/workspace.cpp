// workspace list, show, new, select, delete: several states of one configuration.

#include <fmt/format.h>
#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "tools/driver/compile/workspaces.h"
#include "tools/driver/state/workspace_edits.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/run_options/json_into.h"
#include "tools/pravoc/run_options/run_flags.h"

namespace pravo::cli {

namespace {

void run_show(Session& session) {
  if (std::optional<std::string> name = driver::find_valid_workspace(state_host(session)))
    session.out().write(*name + "\n");
}

void run_list(Session& session, bool json) {
  const std::optional<std::string> tag = driver::find_workspace_tag(state_host(session));
  if (!tag) return;
  const std::string current = tag->empty() ? driver::current_workspace(Environment()) : "";
  // One that `.terraform/environment` records can be left by choosing another, so the list is shown all the same.
  if (tag->empty() && driver::workspace_is_overridden(Environment()) &&
      !driver::find_valid_workspace(state_host(session)))
    return;
  const std::optional<driver::Workspaces> found = driver::find_workspaces(state_host(session), /*keys=*/false);
  if (!found) return;
  print_json(session, json, [&] {
    nlohmann::ordered_json workspaces = nlohmann::ordered_json::array();
    for (const std::string& name : found->names)
      workspaces.push_back({{"name", name}, {"is_current", name == current}});
    const nlohmann::ordered_json document{
        {"format_version", "1.0"}, {"workspaces", workspaces}, {"diagnostics", nlohmann::ordered_json::array()}};
    return document.dump(2, ' ', true, nlohmann::ordered_json::error_handler_t::replace) + "\n";
  });
  if (json) return;
  std::string out;
  for (const std::string& name : found->names)
    out += fmt::format("{} {}\n", name == current ? '*' : ' ', printable(name));
  session.out().write(out);
  if (tag->empty() && driver::workspace_is_overridden(Environment()))
    session.err().write("note: the current workspace is set by TF_WORKSPACE\n");
}

std::string created_text(const std::string& name) {
  return fmt::format(
      "Created and switched to workspace \"{}\"!\n\nThe workspace is empty: plan and apply do not see the objects that "
      "other workspaces manage.\n",
      name);
}

void run_new(const driver::WorkspaceRequest& options, Session& session) {
  if (driver::add_workspace(state_host(session), options))
    session.out().write(options.state_path.empty()
                            ? created_text(options.name)
                            : fmt::format("Created and switched to workspace \"{}\"!\n", options.name));
}

void run_select(const driver::WorkspaceRequest& options, Session& session) {
  const auto done = driver::switch_workspace(state_host(session), options);
  if (!done || done == driver::WorkspaceSwitch::Unchanged) return;
  session.out().write(done == driver::WorkspaceSwitch::Created
                          ? created_text(options.name)
                          : fmt::format("Switched to workspace \"{}\".\n", options.name));
}

void run_delete(const driver::WorkspaceRequest& options, Session& session) {
  const std::optional<std::string> objects = driver::delete_workspace(state_host(session), options);
  if (!objects) return;
  session.out().write(fmt::format("Deleted workspace \"{}\"!\n", options.name));
  if (!objects->empty())
    session.err().write(
        fmt::format("warning: these objects from workspace `{}` may still exist and are no longer managed:{}\n",
                    options.name, *objects));
}

}  // namespace

void add_workspace_commands(CLI::App& app, Session& session) {
  auto* group = app.add_subcommand("workspace", "Manage workspaces, the separate states of one configuration");
  group->require_subcommand(1);
  auto* list = group->add_subcommand("list", "List the workspaces; `*` marks the current one");
  const CLI::Option* json = list->add_flag("--json")->description("Print JSON");
  list->callback([json, &session] { run_list(session, json->count() > 0); });
  auto* show = group->add_subcommand("show", "Show the name of the current workspace");
  add_workspace_tag_option(*show, session.tags);
  show->callback([&session] { run_show(session); });
  {
    auto* command = group->add_subcommand("new", "Create a workspace and select it");
    auto options = std::make_shared<driver::WorkspaceRequest>();
    command->add_option("NAME", options->name, "Workspace name")->required();
    command->add_option("--state", options->state_path, "Copy this state file into the new workspace")
        ->type_name("FILE");
    add_lock_flags(*command, *options);
    command->callback([options, &session] { run_new(*options, session); });
  }
  {
    auto* command = group->add_subcommand("select", "Select a workspace");
    auto options = std::make_shared<driver::WorkspaceRequest>();
    command->add_option("NAME", options->name, "Workspace name")->required();
    command->add_flag("--or-create", options->create, "Create the workspace if it does not exist");
    command->callback([options, &session] { run_select(*options, session); });
  }
  auto* command = group->add_subcommand("delete", "Delete a workspace and its state");
  auto options = std::make_shared<driver::WorkspaceRequest>();
  command->add_option("NAME", options->name, "Workspace name")->required();
  command->add_flag("--force", options->force,
                    "Delete the workspace even if it manages objects; they are not destroyed");
  add_lock_flags(*command, *options);
  command->callback([options, &session] { run_delete(*options, session); });
}

}  // namespace pravo::cli
