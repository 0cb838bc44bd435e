#include "tools/driver/affected/selection.h"

#include <algorithm>
#include <iterator>
#include <string_view>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/file_names.h"
#include "tools/driver/affected/change_index.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::affected {

namespace {

std::set<std::string> directories_with_sources(const std::set<std::string>& files) {
  std::set<std::string> out;
  for (const std::string& path : files) {
    const std::string_view name = repository::last_name(path);
    if (load::is_configuration_name(name) || repository::is_terragrunt_name(name) || name.ends_with(".cue"))
      out.insert(repository::parent_of(path));
  }
  return out;
}

std::set<std::string> absent_directories(const std::vector<Scope>& scopes, const Repository& repository) {
  if (repository.changes.empty() && repository.unreadable_base.empty()) return {};
  std::set<std::string> out = directories_with_sources(repository.absent);
  for (const std::string& submodule : repository.absent_submodules)
    if (repository.changes.contains(submodule)) out.insert(submodule);
  std::erase_if(out, [&](const std::string& directory) {
    return is_configuration_directory(directory) ||
           std::ranges::none_of(scopes, [&](const Scope& scope) { return scope.covers(directory); });
  });
  return out;
}

// Without Git's list of files. The other roots of a `pravoc.hcl` may have the state of a selected one.
void add_declared_neighbours(Selection& selection) {
  std::set<std::string> tops;
  for (const auto& [directory, candidate] : selection.candidates) tops.insert(driver::description_of(directory)->top);
  tops.erase("");
  for (const std::string& top : tops)
    for (const std::string& directory : repository::find_source_directories({top + "/..."}).directories)
      selection.candidates.try_emplace(repository::without_links(directory));
}

}  // namespace

Scope::Scope(const std::string& argument)
    : written(repository::pattern_directory(argument).value_or(argument)), recursive(written != argument) {
  absolute = load::join_path(load::real_path(".").value_or("/"), written);
  directory = repository::without_links(absolute);
}

bool Scope::selects(const std::string& path) const {
  return covers(path) && path.find("/.", directory.size()) == std::string::npos;
}

bool Scope::covers(const std::string& path) const {
  constexpr std::string_view kCaches[] = {"/.terraform/modules/", "/.terraform/providers/", "/.terragrunt-cache/",
                                          "/.terragrunt-stack/", "/cue.mod/"};
  if (!recursive || !repository::is_within(path, directory)) return path == directory;
  const std::string below = path.substr(directory.size()) + "/";
  return std::ranges::none_of(kCaches, [&](std::string_view name) { return below.find(name) != std::string::npos; });
}

Selection select_directories(const std::vector<Scope>& scopes, const Repository& repository,
                             const std::set<std::string>& deleted) {
  Selection out;
  out.absent = absent_directories(scopes, repository);
  std::set<std::string> known = directories_with_sources(repository.files);
  std::erase_if(known, [](const std::string& directory) { return !is_configuration_directory(directory); });
  const Scope everything(repository.top + "/...");
  for (const std::string& directory : known) {
    if (!everything.covers(directory)) continue;
    Candidate& candidate = out.candidates[repository::without_links(directory)];
    candidate.hidden = !everything.selects(directory);
    candidate.covered = std::ranges::any_of(scopes, [&](const Scope& scope) { return scope.covers(directory); });
  }
  for (const Scope& scope : scopes) {
    if (!repository::is_within(scope.directory, repository.top)) {
      out.error = fmt::format("`{}` is outside the Git repository `{}`", scope.written, repository.top);
      return out;
    }
    std::vector<std::string> found;
    if (scope.recursive) {
      repository::RootCandidates below = repository::find_source_directories({scope.directory + "/..."});
      found = std::move(below.directories);
      found.insert(found.end(), below.units.begin(), below.units.end());
      for (const std::string& file : below.hcl_files)
        if (repository::is_terragrunt_name(repository::last_name(file))) found.push_back(repository::parent_of(file));
    } else if (is_configuration_directory(scope.directory)) {
      found = {scope.directory};
    }
    const auto is_selected = [&](const std::string& directory) { return scope.selects(directory); };
    std::ranges::copy_if(known, std::back_inserter(found), is_selected);
    if (found.empty() && std::ranges::none_of(deleted, is_selected)) {
      out.error =
          scope.recursive
              ? fmt::format("no configuration files found in or below `{}`", scope.written)
              : fmt::format("no configuration files found in `{}`; `DIR/...` also searches below DIR", scope.written);
      return out;
    }
    for (const std::string& directory : found) {
      const std::string real = repository::without_links(directory);
      Candidate& candidate = out.candidates[real];
      candidate.selected = candidate.covered = true;
      candidate.hidden = false;
      candidate.named |= !scope.recursive;
      if (real != directory) candidate.links.insert(directory);
      if (scope.absolute != scope.directory) candidate.links.insert(scope.absolute);
    }
  }
  if (repository.files.empty()) add_declared_neighbours(out);
  return out;
}

}  // namespace pravo::affected
