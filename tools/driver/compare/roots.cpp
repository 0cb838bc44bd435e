#include "tools/driver/compare/roots.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "frontend/terraform/load/config.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/libraries.h"
#include "tools/driver/repository/used_directories.h"

namespace pravo::compare {

namespace {

bool has_state(const std::string& directory, const driver::Compilation& compilation) {
  std::error_code ignored;
  return compilation.terraform().root().backend || std::filesystem::exists(directory + "/terraform.tfstate", ignored) ||
         std::filesystem::exists(directory + "/terraform.tfstate.d", ignored);
}

}  // namespace

ComparedRoots select_roots(const std::vector<std::string>& arguments) {
  const repository::RootCandidates candidates = repository::find_source_directories(arguments);
  if (!candidates.error.empty()) return {{}, {}, candidates.error};
  if (!candidates.from_pattern) return {candidates.directories, {}, {}};
  std::set<std::string> certain(arguments.begin(), arguments.end());
  std::set<std::string> without_plan;
  std::set<std::string> called;  // real paths
  for (const std::string& directory : candidates.directories) {
    if (driver::is_specification_directory(directory)) {
      without_plan.insert(directory);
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
    if (has_state(directory, *compilation)) certain.insert(directory);
    if (repository::looks_like_library(*compilation)) without_plan.insert(directory);
  }
  ComparedRoots out;
  std::set<std::string> seen;
  for (const std::string& directory : candidates.directories) {
    if (!seen.insert(directory).second) continue;
    std::error_code ignored;
    if (certain.contains(directory))
      out.roots.push_back(directory);
    else if (!called.contains(std::filesystem::canonical(directory, ignored)))
      (without_plan.contains(directory) ? out.left_out : out.roots).push_back(directory);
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
