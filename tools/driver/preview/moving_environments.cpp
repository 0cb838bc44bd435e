#include "tools/driver/preview/moving_environments.h"

#include <algorithm>
#include <optional>

#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/preview/pattern_environments.h"
#include "tools/driver/preview/root_runs.h"
#include "tools/driver/repository/real_paths.h"
#include "tools/driver/repository/root_states.h"
#include "tools/driver/state/shared_state.h"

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

// With those of its patterns that exist. Clears `is_whole` if some cannot be listed.
std::set<std::string> environment_names(const std::string& directory, const Environment& process, bool& is_whole) {
  const std::shared_ptr<const RootDescription> root = description_of(directory);
  std::set<std::string> out;
  std::set<std::string> unlisted(root->patterns.begin(), root->patterns.end());
  for (const RootEnvironment& environment : root->environments) out.insert(environment.name);
  for (const RootEnvironment& sample : root->samples)
    if (const auto names =
            unlisted.contains(sample.pattern) ? environments_like(sample, directory, process) : std::nullopt) {
      out.insert_range(*names);
      unlisted.erase(sample.pattern);
    }
  is_whole = unlisted.empty();
  return out;
}

// Whether `-backend-config` or a variable has selected its state, so that another run may select another.
bool has_chosen_state(const Run& run, const std::string& directory, const std::string& workspace) {
  const repository::RootBackend backend = repository::backend_of(run.compilation(), directory);
  if (!backend.has_block || !run.place()) return false;
  const repository::StateName own = backend.settings.state(repository::Shape::text(workspace));
  const repository::StateName used = name_of_state(*run.place(), workspace);
  return backend.is_computed || own.container != used.container || own.key != used.key;
}

void add_environment(const runtime::RootObjects& root, const std::string& name, std::set<std::string>& values) {
  const std::shared_ptr<const RootDescription> description = description_of(root.directory, name);
  if (const RootEnvironment* environment = find_environment(*description, name))
    if (std::optional<std::string> value = declared_value(*environment, root.selector.expression))
      values.insert(std::move(*value));
}

}  // namespace

runtime::EnvironmentSelector selector_of_environment(const Run& run, const runtime::Plan& plan) {
  const std::string directory = resolve_links(run.host().environment.absolute_directory());
  const auto root = description_of(directory, plan.environment);
  if (!root->file.valid() && has_chosen_state(run, directory, plan.workspace)) return {};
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
  runtime::WaitingEnvironments out;
  const auto is_listed = [&](const std::string& name, const Environment& state) {
    return (!covered.contains(name) && has_objects(state, moves_away) != false) != out.is_complement;
  };
  if (!from.environment.empty()) {
    bool is_whole = true;
    std::set<std::string> names = environment_names(from.directory, process, is_whole);
    names.insert_range(covered);
    out.is_complement = !is_whole;
    for (const std::string& name : names)
      if (is_listed(name, in_root(process, from.directory, name))) {
        add_environment(from, name, out.in_old);
        add_environment(to, name, out.in_new);
      }
  } else if (from.selector.expression == kWorkspaceSelector) {
    // Many teams use workspaces as environments, and declare them nowhere.
    const Environment root = in_root(process, from.directory, "");
    const std::optional<std::vector<std::string>> workspaces = workspaces_of(root);
    out.is_complement = !workspaces && !from.selector.is_alone;
    for (const std::string& workspace : workspaces.value_or(std::vector{from.selector.value}))
      if (is_listed(workspace, in_workspace(root, workspace))) out.in_old.insert(workspace);
    if (to.selector.expression == kWorkspaceSelector) out.in_new = out.in_old;
  }
  // The new root may have other environments, or none.
  if (out.is_complement) out.in_new.insert(to.selector.value);
  return out;
}

std::set<std::string> awaited_types(const Run& run, const runtime::State& state) {
  std::set<std::string> out;
  for (const ImportInfo& block : run.compilation().program->body(ModuleId(0)).imports)
    if (const auto address = run.addresses().parse_instance(block.to); address && state.find(*address) == nullptr)
      out.insert(address->resource.type);
  return out;
}

}  // namespace pravo::driver
