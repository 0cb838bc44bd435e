#include "tools/driver/state/hosted_workspaces.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// A hosted variable takes precedence over the files that are read by default.
bool is_passed(const Compilation& c, NameId variable) {
  using Origin = frontend::VariableOrigin;
  return std::ranges::any_of(c.inputs, [&](const auto& input) {
    return input.first == variable && input.second.origin != Origin::TerraformTfvars &&
           input.second.origin != Origin::AutoTfvars;
  });
}

bool sets_input(const remote::hosted::Variable& variable, const std::string& name) {
  return variable.name == (variable.is_environment ? "TF_VAR_" + name : name);
}

bool has_hosted_inputs(remote::hosted::Organization& host, const std::string& workspace, const Compilation& c,
                       Diagnostics& diags) {
  const auto variables = remote::with_retries({}, [&] { return host.variables(workspace); });
  Diagnostics missing;
  if (!variables) missing.emit({}, diag::HostedVariables, variables.error().what);
  for (const remote::hosted::Variable& variable : variables.value_or({})) {
    for (const VariableInfo& declared : c.program->body(ModuleId(0)).variables) {
      const std::string name(c.names.text(declared.name));
      if (variable.value || !sets_input(variable, name) || is_passed(c, declared.name)) continue;
      missing
          .emit({}, diag::HostedVariables,
                fmt::format("`{}` is a sensitive variable of `{}`, so its value cannot be read", name,
                            host.full_name(workspace)))
          .help(fmt::format("pass it with -var or -var-file, or with TF_VAR_{} if no variable file sets it", name));
    }
  }
  missing.set_severity(Severity::Error);
  const bool is_complete = missing.all().empty();
  diags.append(std::move(missing));
  return is_complete;
}

}  // namespace

remote::hosted::Organization* hosted_organization(const StatePlace& place) {
  return dynamic_cast<remote::hosted::Organization*>(place.remote.get());
}

bool require_local_execution(const StatePlace& place, const std::string& workspace, Diagnostics& diags) {
  remote::hosted::Organization* host = hosted_organization(place);
  if (host == nullptr) return true;
  const auto mode = remote::with_retries({}, [&] { return host->execution_mode(workspace); });
  if (!mode)
    diags.emit({}, diag::StateUnreadable, mode.error().what);
  else if (*mode != "local")
    diags.emit({}, diag::RemoteExecution, host->full_name(workspace), runtime::visible_line(*mode));
  return mode == "local";
}

bool ensure_hosted_workspace(const StatePlace& place, const std::string& workspace, Diagnostics& diags) {
  remote::hosted::Organization* host = hosted_organization(place);
  if (host == nullptr) return true;
  const auto created = remote::with_retries({}, [&] { return host->create(workspace); });
  if (!created) diags.emit({}, diag::StateUnreadable, created.error().what);
  if (created.value_or(false))
    diags.emit({}, diag::HostedWorkspace,
               fmt::format("created the workspace `{}`, with local execution", host->full_name(workspace)));
  return created.has_value();
}

std::optional<StateAccess> access_of_run(const StatePlace& place, const std::string& workspace,
                                         const Compilation& compilation, bool writes, bool locks, Diagnostics& diags) {
  remote::hosted::Organization* host = hosted_organization(place);
  if (host == nullptr || locks) return StateAccess::Write;
  if (writes) {
    diags.emit({}, diag::StateUnsupported, "`-lock=false`", "a hosted state")
        .help("the server would not store the state after the changes; omit the option");
    return std::nullopt;
  }
  if (!place.environment.find(kComparingVariable)) return StateAccess::Write;
  return has_hosted_inputs(*host, workspace, compilation, diags) ? std::optional(StateAccess::Read) : std::nullopt;
}

bool select_hosted_workspace(const StatePlace& place, Diagnostics& diags) {
  const remote::hosted::Organization* host = hosted_organization(place);
  if (host == nullptr) return true;
  const Environment& environment = place.environment;
  const std::string current = current_workspace(environment);
  const std::optional<std::vector<std::string>> names = list_workspaces(place, diags);
  if (!names) return false;
  const bool is_selected = std::ranges::count(*names, current) > 0;
  if (!host->has_workspaces()) {
    if (!is_selected && workspace_is_overridden(environment)) return has_workspace_support(place, current, diags);
    return (!host->selection().is_written || ensure_hosted_workspace(place, names->front(), diags)) &&
           (is_selected || choose_workspace(names->front(), environment, diags));
  }
  if (is_selected) return true;
  // Only the user selects an environment.
  if (selected_environment(environment).value_or(RootEnvironment()).is_only_backend) return false;
  if (names->size() == 1 && current == "default" && !workspace_is_overridden(environment))
    return choose_workspace(names->front(), environment, diags);
  diags
      .emit({}, diag::HostedWorkspace,
            printable(fmt::format("the selected workspace `{}` is not among the hosted ones: {}", current,
                                  names->empty() ? "there are none" : fmt::format("{}", fmt::join(*names, ", ")))))
      .help("run `pravoc workspace select NAME` or `pravoc workspace new NAME`, or set TF_WORKSPACE");
  return false;
}

void warn_of_hosted_variables(const StatePlace& place, const std::string& workspace, Diagnostics& diags) {
  remote::hosted::Organization* host = hosted_organization(place);
  if (host == nullptr) return;
  const auto variables = remote::with_retries({}, [&] { return host->variables(workspace); });
  std::string list;
  for (const remote::hosted::Variable& one : variables.value_or({}))
    list += fmt::format("{}`{}`{}{}", list.empty() ? "" : ", ", runtime::visible_line(one.name),
                        one.is_environment ? " (environment)" : "", one.value ? "" : " (sensitive)");
  if (!variables || !list.empty())
    diags
        .emit({}, diag::HostedVariables,
              fmt::format("the variables of `{}` stay behind: {}", host->full_name(workspace),
                          !variables ? variables.error().what : list))
        .help(
            "if its runs used them, set them before the next apply: defaults would stand in, which may destroy "
            "objects");
}

void warn_of_unused_hosted_variables(const StatePlace& place, const std::string& workspace,
                                     const Compilation& compilation, Diagnostics& diags) {
  remote::hosted::Organization* host = hosted_organization(place);
  if (host == nullptr) return;
  const auto variables = remote::with_retries({}, [&] { return host->variables(workspace); });
  for (const VariableInfo& declared : compilation.program->body(ModuleId(0)).variables) {
    const std::string name(compilation.names.text(declared.name));
    if (std::ranges::none_of(compilation.inputs, [&](const auto& input) { return input.first == declared.name; }) &&
        variables && std::ranges::any_of(*variables, [&](const auto& variable) { return sets_input(variable, name); }))
      diags
          .emit(declared.range, diag::HostedVariables,
                fmt::format("this plan destroys objects, and uses the default of `{}` instead of its value in `{}`",
                            name, host->full_name(workspace)))
          .help("only remote runs get hosted variables; set it in a variable file, or delete the hosted one");
  }
}

bool leave_hosted_workspace(const StatePlace& from, const StatePlace& to, Diagnostics& diags) {
  const std::string before = hosted_organization(from) == nullptr ? "" : from.remote->only_workspace();
  if (before != current_workspace(to.environment) || workspace_is_overridden(to.environment)) return true;
  const std::optional<std::vector<std::string>> names = list_workspaces(to, diags);
  if (!names || names->empty() || std::ranges::count(*names, before) > 0) return names.has_value();
  return choose_workspace(names->size() == 1 ? names->front() : "default", to.environment, diags);
}

void warn_of_workspace_name(const std::string& before, const std::string& now, Diagnostics& diags) {
  diags
      .emit({}, diag::HostedWorkspace,
            fmt::format("`terraform.workspace` changes from `{}` to `{}`", printable(before), printable(now)))
      .help("objects that are named after it would be replaced; write the former value in its place");
}

}  // namespace pravo::driver
