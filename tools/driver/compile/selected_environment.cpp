#include "tools/driver/compile/selected_environment.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>

#include "tools/driver/compile/language.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

// Beside a record: the path of its root from the `pravoc.hcl` that declares it.
constexpr std::string_view kOwnerFile = "pravoc-root";

// An empty value unsets the variable.
std::vector<std::string> entries_with(const Environment& process, std::string_view variable, const std::string& value) {
  const std::vector<const char*> others = process.without({std::string(variable)}).entries();
  std::vector<std::string> entries(others.begin(), others.end());
  if (!value.empty()) entries.push_back(fmt::format("{}={}", variable, value));
  return entries;
}

}  // namespace

const RootEnvironment* find_environment(const RootDescription& root, const std::string& name) {
  const std::vector<RootEnvironment>& all = root.choices_for(name);
  const auto found = std::ranges::find(all, name, &RootEnvironment::name);
  return found == all.end() ? nullptr : &*found;
}

std::optional<RootEnvironment> selected_environment(const Environment& process) {
  const std::string name = process.get(kEnvironmentVariable);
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
  if (!selected || selected->name.empty()) return data_directory(process);
  return fmt::format("{}/environments/{}", data_directory(process), selected->name);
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
