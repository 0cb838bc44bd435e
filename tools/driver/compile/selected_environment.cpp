#include "tools/driver/compile/selected_environment.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/support/visible.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// In the data directory: the workspace that the user has selected as an environment. One that Terraform or a migration
// has left in `environment` must not become the default of `destroy`.
constexpr std::string_view kSelectionFile = "pravoc-selection";

// An empty value unsets the variable.
std::vector<std::string> entries_with(const Environment& process, std::string_view variable, const std::string& value) {
  const std::vector<const char*> others = process.without({std::string(variable)}).entries();
  std::vector<std::string> entries(others.begin(), others.end());
  if (!value.empty()) entries.push_back(fmt::format("{}={}", variable, value));
  return entries;
}

}  // namespace

std::string environment_of_workspace(const std::string& directory, const std::string& workspace) {
  std::set<std::string> owners;
  bool is_declared = false;
  const auto add_owners = [&](const RootDescription& root) {
    for (const RootEnvironment& one : root.environments) {
      if (one.fixed_workspace() != workspace) continue;
      owners.insert(one.name);
      is_declared = !one.workspace.empty();
    }
  };
  const std::shared_ptr<const RootDescription> root = description_of(directory);
  add_owners(*root);
  // A sample shows where the name stands in the workspace, and evaluating that name confirms it.
  for (const RootEnvironment& sample : root->samples) {
    const size_t start = sample.workspace.find(sample.name);
    if (start == std::string::npos && sample.fixed_workspace() == workspace) return {};
    if (const size_t around = sample.workspace.size() - sample.name.size();
        start != std::string::npos && workspace.size() > around)
      add_owners(*description_of(directory, workspace.substr(start, workspace.size() - around)));
  }
  return owners.size() == 1 && is_declared ? *owners.begin() : "";
}

std::string selected_name(const Environment& process) {
  if (has_environment_option(process)) return process.get(kEnvironmentVariable);
  // A `workspace select` in another terminal must not give a run the values of one environment and the state of
  // another.
  static Remembered<std::string> names;
  const std::string directory = process.absolute_directory();
  return *names.get(process.get("TF_WORKSPACE") + directory, [&] {
    if (!description_of(directory)->has_names()) return std::string();
    const std::string workspace = chosen_workspace(process);
    std::string confirmed;
    std::getline(std::ifstream(std::filesystem::path(data_directory(process)) / kSelectionFile), confirmed);
    return workspace_is_overridden(process) || workspace == confirmed ? environment_of_workspace(directory, workspace)
                                                                      : "";
  });
}

void confirm_selection(const Environment& process, const std::string& workspace) {
  // If this fails, no environment is selected.
  std::ofstream(std::filesystem::path(data_directory(process)) / kSelectionFile) << workspace;
}

const RootEnvironment* find_environment(const RootDescription& root, const std::string& name) {
  if (name.empty() && root.common_backend) return &*root.common_backend;
  const std::vector<RootEnvironment>& all = root.choices_for(name);
  const auto found = std::ranges::find(all, name, &RootEnvironment::name);
  return found == all.end() ? nullptr : &*found;
}

std::optional<RootEnvironment> selected_environment(const Environment& process) {
  const std::string name = selected_name(process);
  const auto root = description_of(process.resolve("."), name);
  const RootEnvironment* found = find_environment(*root, name);
  return found == nullptr ? std::nullopt : std::optional(*found);
}

std::string unknown_environment_text(const std::string& name, const std::set<std::string>& known) {
  return fmt::format("no root has the environment `{}`; {}", printable(name),
                     known.empty() ? "`pravoc discover` prints a `pravoc.hcl` that declares some"
                                   : fmt::format("there are `{}`", fmt::join(known, "`, `")));
}

void add_environment_inputs(const Environment& process, std::vector<frontend::VarArgument>& variables,
                            std::vector<std::string>& tags) {
  std::optional<RootEnvironment> selected = selected_environment(process);
  if (!selected) return;
  const std::vector<frontend::VarArgument> files = selected->variable_arguments(".");
  variables.insert(variables.begin(), files.begin(), files.end());
  std::erase_if(selected->tags, [&](const std::string& tag) { return std::ranges::count(tags, tag) > 0; });
  tags.insert(tags.begin(), selected->tags.begin(), selected->tags.end());
}

Environment in_root(const Environment& process, const std::string& directory, const std::string& name) {
  return {entries_with(process, kEnvironmentVariable, name), process.resolve(directory)};
}

Environment in_workspace(const Environment& process, const std::string& workspace) {
  return {entries_with(process, "TF_WORKSPACE", workspace), process.resolve(".")};
}

}  // namespace pravo::driver
