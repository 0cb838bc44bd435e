#include "tools/driver/check/find_roots.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include <fmt/format.h>

#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::driver {

namespace {

// Hidden directories (.terraform, .git) hold no configuration of the repository. Links to directories are not entered,
// since they may form a cycle.
void add_source_directories(const std::string& directory, std::vector<std::string>& out, RootCandidates& all) {
  bool has_terraform = false;
  bool has_cue = false;
  bool has_links = false;
  std::vector<std::string> below;
  std::error_code error;
  for (const auto& [name, kind] : load::directory_entries(directory, error)) {
    if (name.starts_with('.') || name == "cue.mod") continue;
    has_terraform |= load::is_configuration_name(name);
    has_cue |= name.ends_with(".cue");
    if (name.ends_with(".hcl") && !name.ends_with(".tftest.hcl"))
      all.hcl_files.push_back(load::join_path(directory, name));
    if (kind == load::FileKind::Regular) continue;
    has_links |= load::is_configuration_name(name);
    const std::string path = fmt::format("{}{}{}", directory, directory.ends_with('/') ? "" : "/", name);
    if (kind != load::FileKind::Directory && load::file_kind(path) != load::FileKind::Directory) continue;
    if (std::error_code ignored; kind == load::FileKind::Directory || !std::filesystem::is_symlink(path, ignored))
      below.push_back(path);
    else if (has_sources(path))
      out.push_back(path);
  }
  if (has_terraform || (has_cue && has_sources(directory))) out.push_back(directory);
  if (has_links) all.linking.push_back(directory);
  for (const std::string& path : below) add_source_directories(path, out, all);
}

bool is_input_of_root(std::string_view name) {
  return load::is_configuration_name(name) || load::is_test_name(name) ||
         load::without_json_suffix(name).ends_with(".tfvars") || name.starts_with("terraform.tfstate") ||
         name == "tests" || name == ".terraform" || name == "terragrunt.hcl";
}

}  // namespace

RootCandidates find_source_directories(const std::vector<std::string>& arguments) {
  if (arguments.empty()) return {{"."}, {"."}, false, {}};
  RootCandidates out;
  for (const std::string& argument : arguments) {
    if (argument != "..." && !argument.ends_with("/...")) {
      out.arguments.push_back(argument);
      out.directories.push_back(argument);
      continue;
    }
    const size_t length = argument == "/..." || argument == "..." ? 1 : argument.size() - 4;
    const std::string top = argument.substr(0, length);
    std::vector<std::string> found;
    add_source_directories(top, found, out);
    if (found.empty()) {
      out.error = fmt::format("no configuration files found in or below `{}`", printable(top));
      return out;
    }
    std::sort(found.begin(), found.end());
    out.arguments.push_back(top);
    out.directories.insert(out.directories.end(), found.begin(), found.end());
    out.from_pattern = true;
  }
  return out;
}

RootCandidates find_roots(const std::vector<std::string>& arguments) {
  RootCandidates out = find_source_directories(arguments);
  if (out.linking.empty()) return out;
  // A file that only excluded directories link to would not be checked at all.
  drop_excluded(out.linking, arguments);
  const std::set<std::string> shared = shared_file_directories(out.linking);
  std::erase_if(out.directories, [&](const std::string& directory) {
    return shared.contains(resolve_links(directory)) && std::ranges::count(arguments, directory) == 0;
  });
  return out;
}

std::set<std::string> shared_file_directories(const std::vector<std::string>& linking) {
  std::set<std::string> targets;
  std::set<std::string> out;
  std::error_code ignored;
  for (const std::string& directory : linking) {
    const std::string own = resolve_links(directory);
    for (const auto& [name, kind] : load::directory_entries(directory, ignored)) {
      if (kind == load::FileKind::Regular || name.starts_with('.') || !is_input_of_root(name)) continue;
      const std::filesystem::path target = resolve_links(load::join_path(own, name));
      if (target.empty() || target.parent_path() == own) continue;
      targets.insert(target);
      if (load::is_configuration_name(target.native())) out.insert(target.parent_path());
    }
  }
  std::erase_if(out, [&](const std::string& directory) {
    return std::ranges::any_of(load::directory_entries(directory, ignored), [&](const load::DirectoryEntry& entry) {
      return is_input_of_root(entry.name) && !targets.contains(load::join_path(directory, entry.name));
    });
  });
  return out;
}

}  // namespace pravo::driver
