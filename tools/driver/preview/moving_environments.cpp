#include "tools/driver/preview/moving_environments.h"

#include <algorithm>
#include <optional>

#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/preview/pattern_environments.h"
#include "tools/driver/preview/root_runs.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kWorkspaceSelector = "terraform.workspace";
constexpr std::string_view kVariableSelector = "var.";

// `selector` is an EnvironmentSelector::expression.
std::optional<std::string> declared_value(const RootEnvironment& environment, std::string_view selector) {
  if (selector == kWorkspaceSelector) return environment.fixed_workspace();
  if (!selector.starts_with(kVariableSelector)) return std::nullopt;
  const std::string start = std::string(selector.substr(kVariableSelector.size())) + '=';
  for (const std::string& assignment : environment.variables)
    if (assignment.starts_with(start)) return assignment.substr(start.size());
  return std::nullopt;
}

// With those of its patterns that exist, as far as they can be listed.
std::set<std::string> environment_names(const std::string& directory, const Environment& process) {
  const std::shared_ptr<const RootDescription> root = description_of(directory);
  std::set<std::string> out;
  std::set<std::string_view> patterns;
  for (const RootEnvironment& environment : root->environments) out.insert(environment.name);
  for (const RootEnvironment& sample : root->samples)
    if (patterns.insert(sample.pattern).second)
      out.insert_range(environments_like(sample, directory, process).value_or(std::vector<std::string>()));
  return out;
}

void add_environment(const runtime::RootObjects& root, const std::string& name, std::set<std::string>& values) {
  const std::shared_ptr<const RootDescription> description = description_of(root.directory, name);
  if (const RootEnvironment* environment = find_environment(*description, name))
    if (std::optional<std::string> value = declared_value(*environment, root.selector.expression))
      values.insert(std::move(*value));
}

}  // namespace

runtime::EnvironmentSelector selector_of_environment(const std::string& directory, const runtime::Plan& plan) {
  const auto root = description_of(directory, plan.environment);
  const RootEnvironment* own = find_environment(*root, plan.environment);
  std::vector<RootEnvironment> others = root->choices_for(plan.environment);
  others.append_range(root->samples);
  std::erase_if(others, [&](const RootEnvironment& other) { return other.name == plan.environment; });
  const bool is_default = plan.workspace == "default";
  if (is_default ? others.empty() && root->patterns.empty()
                 : !std::ranges::contains(others, plan.workspace, &RootEnvironment::workspace))
    return {std::string(kWorkspaceSelector), plan.workspace, is_default};
  for (const runtime::PlanVariable& variable : plan.variables) {
    if (own == nullptr || others.empty() || variable.value.kind() != ValueKind::String ||
        any(variable.value.deep_marks()))
      continue;
    const std::string expression = std::string(kVariableSelector) + variable.name;
    const std::string value(variable.value.as_string());
    const auto differs = [&](const RootEnvironment& other) {
      return declared_value(other, expression).value_or(value) != value;
    };
    if (declared_value(*own, expression) == value && std::ranges::all_of(others, differs)) return {expression, value};
  }
  return {};
}

runtime::WaitingEnvironments find_waiting_environments(std::span<const runtime::RootMove> moves,
                                                       const Environment& process) {
  const runtime::RootObjects& from = *moves.front().first.root;
  const runtime::RootObjects& to = *moves.front().second.root;
  std::set<std::string> resources;
  std::set<std::string> covered;  // environments, or else workspaces
  for (const auto& [old, create] : moves) {
    resources.insert(old.object->object.resource.static_text());
    covered.insert(from.environment.empty() ? old.root->selector.value : old.root->environment);
  }
  const auto moves_away = [&](const ResourceAddress& address) { return resources.contains(address.static_text()); };
  const auto waits = [&](const std::string& name, const Environment& state) {
    return !covered.contains(name) && has_objects(state, moves_away) != false;
  };
  runtime::WaitingEnvironments out;
  if (!from.environment.empty()) {
    for (const std::string& name : environment_names(from.directory, process))
      if (waits(name, in_root(process, from.directory, name))) {
        add_environment(from, name, out.in_old);
        add_environment(to, name, out.in_new);
      }
  } else if (from.selector.expression == kWorkspaceSelector) {
    // Many teams use workspaces as environments, and declare them nowhere.
    const Environment root = in_root(process, from.directory, "");
    for (const std::string& workspace : workspaces_of(root).value_or(std::vector<std::string>()))
      if (waits(workspace, in_workspace(root, workspace))) out.in_old.insert(workspace);
    if (to.selector.expression == kWorkspaceSelector) out.in_new = out.in_old;
  }
  return out;
}

}  // namespace pravo::driver
