#include "tools/driver/compare/roots.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "frontend/terraform/load/config.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/libraries.h"
#include "tools/driver/repository/roles.h"
#include "tools/driver/repository/used_directories.h"

namespace pravo::compare {

ComparedRoots select_roots(const std::vector<std::string>& arguments) {
  const repository::RootCandidates candidates = repository::find_source_directories(arguments);
  if (!candidates.error.empty()) return {{}, {}, candidates.error};
  if (!candidates.from_pattern) return {candidates.directories, {}, {}};
  std::map<std::string, repository::RoleFacts> facts;
  std::set<std::string> called;  // real paths
  for (const std::string& directory : candidates.directories) {
    // Terraform has no plan for a specification, just as for a library.
    if (driver::is_specification_directory(directory)) {
      facts[directory].is_library = true;
      continue;
    }
    driver::CompileOptions options;
    options.directory = directory;
    options.tests = true;
    options.sources = driver::CompileOptions::Sources::Optional;
    const auto compilation = driver::load_sources(options);
    if (!compilation->configuration->readable() || !compilation->is_terraform()) continue;
    for (const std::string& used : driver::used_directories(*compilation)) called.insert(used);
    for (const std::string& helper : driver::test_helper_directories(*compilation)) called.insert(helper);
    facts[directory] = repository::facts_of_module(compilation->terraform().root(), directory);
    facts[directory].is_library = repository::looks_like_library(*compilation);
  }
  ComparedRoots out;
  std::set<std::string> seen;
  for (const std::string& directory : candidates.directories) {
    if (!seen.insert(directory).second) continue;
    std::error_code ignored;
    repository::RoleFacts& known = facts[directory];
    known.is_named = candidates.named.contains(directory);
    known.is_called = called.contains(std::filesystem::canonical(directory, ignored));
    const repository::Role role = repository::role_of(known);
    if (role == repository::Role::Root) out.roots.push_back(directory);
    if (role == repository::Role::Library) out.left_out.push_back(directory);
  }
  // They cannot be compared from here, which the result must say.
  for (const std::string& unit : candidates.units) {
    const auto is_unit = [&](const std::string& root) {
      std::error_code ignored;
      return std::filesystem::equivalent(root, unit, ignored);
    };
    if (std::ranges::none_of(out.roots, is_unit)) out.roots.push_back(unit);
  }
  if (out.roots.empty()) out.error = "no root module found; name its directory without `/...`";
  return out;
}

}  // namespace pravo::compare
