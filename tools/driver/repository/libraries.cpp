#include "tools/driver/repository/libraries.h"

#include <algorithm>
#include <filesystem>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "tools/driver/compile/work_tree.h"

namespace pravo::repository {

namespace {

bool has_root_blocks(const load::Module& module) {
  return module.backend || !module.imports.empty() ||
         std::ranges::any_of(module.providers, [](const load::ProviderConfig& provider) {
           return !provider.config.attributes.empty() || !provider.config.blocks.empty();
         });
}

bool has_root_files(const std::string& directory) {
  std::error_code error;
  for (const load::DirectoryEntry& entry : load::directory_entries(directory, error)) {
    const std::string& name = entry.name;
    if (name.ends_with(".tfvars") || name.ends_with(".tfvars.json") || name.find(".tfstate") != std::string::npos ||
        name.ends_with(".tfbackend") || name == load::kUnitFile)
      return true;
  }
  return false;
}

// Only a caller can supply such a provider configuration.
bool expects_providers(const load::Module& module) {
  return std::ranges::any_of(module.required_providers, [](const load::RequiredProvider& required) {
    return !required.configuration_aliases.empty();
  });
}

bool has_child(const std::filesystem::path& directory, std::string_view name) {
  return load::file_kind(load::join_path(directory.native(), name)) != load::FileKind::Missing;
}

// The names of directories above the repository say nothing about it.
bool is_below_modules(std::filesystem::path directory) {
  constexpr int kMostLevels = 5;
  constexpr std::string_view kRootFolders[] = {"example", "examples", "test", "tests", "fixtures"};
  for (int level = 0; level < kMostLevels && directory.has_filename(); ++level) {
    const std::string name = directory.filename().string();
    if (std::ranges::count(kRootFolders, name) > 0 || driver::is_work_tree_top(directory)) return false;
    if (name == "modules" || name.ends_with("-modules") || name.ends_with("_modules")) return true;
    directory = directory.parent_path();
  }
  return false;
}

// The layout that module registries ask for.
bool is_module_repository(const std::filesystem::path& directory) {
  return directory.filename().string().starts_with("terraform-") && has_child(directory, "examples");
}

}  // namespace

bool has_sign_of_root(const load::Module& module) {
  return has_root_blocks(module) || has_root_files(module.canonical);
}

bool looks_like_library(const driver::Compilation& compilation) {
  const load::Module& root = compilation.terraform().root();
  if (has_root_blocks(root)) return false;
  return (expects_providers(root) || is_module_repository(root.canonical) || is_below_modules(root.canonical)) &&
         !has_root_files(root.canonical);
}

}  // namespace pravo::repository
