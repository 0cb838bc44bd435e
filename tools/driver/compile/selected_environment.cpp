#include "tools/driver/compile/selected_environment.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include <fmt/format.h>

#include "tools/driver/compile/language.h"
#include "tools/driver/compile/remembered.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// Beside a record: the path of its root from the `pravoc.hcl` that declares it.
constexpr std::string_view kOwnerFile = "pravoc-root";
// In the data directory: the workspace that the user has selected as an environment. One that Terraform or a migration
// has left in `environment` must not become the default of `destroy`.
constexpr std::string_view kSelectionFile = "pravoc-selection";

std::string own_record_directory(const Environment& process) {
  return fmt::format("{}/environments/{}", data_directory(process), selected_name(process));
}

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

void add_environment_inputs(const Environment& process, std::vector<frontend::VarArgument>& variables,
                            std::vector<std::string>& tags) {
  std::optional<RootEnvironment> selected = selected_environment(process);
  if (!selected) return;
  const std::vector<frontend::VarArgument> files = selected->variable_arguments(".");
  variables.insert(variables.begin(), files.begin(), files.end());
  std::erase_if(selected->tags, [&](const std::string& tag) { return std::ranges::count(tags, tag) > 0; });
  tags.insert(tags.begin(), selected->tags.begin(), selected->tags.end());
}

std::string record_directory(const Environment& process) {
  const std::optional<RootEnvironment> selected = selected_environment(process);
  std::string shared = data_directory(process);
  if (!selected || selected->name.empty()) return shared;
  std::string own = own_record_directory(process);
  std::error_code ignored;
  if (!description_of(process.resolve("."), selected->name)->common_backend || std::filesystem::exists(own, ignored))
    return own;
  // A record from before the declaration may have the options of another environment.
  return !has_environment_option(process) ||
                 std::filesystem::exists(std::filesystem::path(shared) / kOwnerFile, ignored)
             ? shared
             : own;
}

std::string environment_with_own_record(const Environment& process) {
  return record_directory(process) == data_directory(process) ? "" : selected_name(process);
}

void separate_record(const Environment& process, std::string_view file) {
  const std::filesystem::path shared = record_directory(process);
  const std::filesystem::path own = own_record_directory(process);
  if (!has_environment_option(process) || shared == own) return;
  std::error_code ignored;  // the write of the record reports a failure
  std::filesystem::create_directories(own, ignored);
  std::filesystem::copy_file(shared / file, own / file, ignored);
}

void make_record_directory(const Environment& process) {
  const std::filesystem::path directory = record_directory(process);
  std::error_code ignored;
  std::filesystem::create_directories(directory, ignored);
  if (const auto root = description_of(process.resolve(".")); !root->environments.empty() || root->has_names())
    std::ofstream(directory / kOwnerFile)
        << std::filesystem::relative(process.resolve("."), root->top, ignored).string();
  if (directory == data_directory(process)) return;
  for (const char* name : {"modules", "providers"})
    std::filesystem::create_directory_symlink(std::filesystem::path("../..") / name, directory / name, ignored);
}

bool has_copied_record(const Environment& process) {
  std::string name;
  if (!std::getline(std::ifstream(std::filesystem::path(record_directory(process)) / kOwnerFile), name)) return false;
  const std::filesystem::path owner = std::filesystem::path(description_of(process.resolve("."))->top) / name;
  std::error_code ignored;
  return has_sources(owner) && !std::filesystem::equivalent(owner, process.resolve("."), ignored);
}

Environment in_root(const Environment& process, const std::string& directory, const std::string& name) {
  return {entries_with(process, kEnvironmentVariable, name), process.resolve(directory)};
}

Environment in_workspace(const Environment& process, const std::string& workspace) {
  return {entries_with(process, "TF_WORKSPACE", workspace), process.resolve(".")};
}

}  // namespace pravo::driver
