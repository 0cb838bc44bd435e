#include "tools/driver/affected/change_index.h"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <system_error>

#include "frontend/files/file_system.h"
#include "frontend/terraform/load/file_names.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::affected {

namespace {

// No run reads such a file unless the configuration names it.
bool is_document_or_test(std::string_view path) {
  constexpr std::string_view kEnds[] = {".md",          ".markdown",    ".rst",          ".adoc",     ".tfmock.hcl",
                                        ".tfmock.json", ".tfquery.hcl", ".tfquery.json", "_test.cue", "_test.go"};
  constexpr std::string_view kNames[] = {"CHANGELOG", "CODEOWNERS", "LICENSE", "LICENSE.txt", "NOTICE", "README"};
  return load::is_test_name(path) || std::ranges::count(kNames, repository::last_name(path)) > 0 ||
         std::ranges::any_of(kEnds, [&](std::string_view end) { return path.ends_with(end); });
}

// What the pattern says of the last name of a path.
std::string any_file_like(const std::string& pattern) {
  const std::string_view name = repository::last_name(pattern);
  return repository::kAnyText + std::string(name.substr(name.find_last_of(repository::kHoles) + 1));
}

}  // namespace

bool is_configuration_directory(const std::string& directory) {
  return repository::is_terragrunt_directory(directory) || driver::has_sources(directory);
}

ChangeIndex::ChangeIndex(const Repository& repository, const std::set<std::string>& deleted) : repository_(repository) {
  for (const std::string& directory : deleted) configurations_.emplace(directory, true);
}

const std::set<std::string>& ChangeIndex::changes_of(const Input& input) {
  const auto [entry, is_new] = answers_.try_emplace({input.kind, input.pattern});
  if (!is_new) return entry->second;
  Search search;
  if (input.kind == Input::Kind::Directory)
    find_in_directory(input.pattern, search);
  else
    find_matching(input.pattern, search, 0);
  if (input.kind == Input::Kind::Guess || input.kind == Input::Kind::AnyModule)
    std::erase_if(search.found, is_document_or_test);
  if (input.kind == Input::Kind::AnyModule)
    std::erase_if(search.found,
                  [](const std::string& path) { return repository::is_terragrunt_name(repository::last_name(path)); });
  return entry->second = std::move(search.found);
}

void ChangeIndex::find_matching(const std::string& pattern, Search& search, unsigned links) {
  constexpr unsigned kMostLinks = 40;  // as in the kernel
  if (links > kMostLinks || !search.patterns.insert(pattern).second) return;
  const std::string start(repository::known_start(pattern));
  const bool exact = start.size() == pattern.size();
  for (size_t end = 1; end <= start.size(); ++end) {
    if (end < start.size() ? start[end] != '/' : !exact) continue;
    const std::string step = start.substr(0, end);
    if (repository_.changes.contains(step)) search.found.insert(step);
    if (const std::string& target = link_target(step); !target.empty())
      return find_matching(repository::absolute_pattern(repository::parent_of(step), target + pattern.substr(end)),
                           search, links + 1);
  }
  if (exact) return;
  const auto leads_through = [&](const std::string& path) {
    return repository::overlap(pattern, path + '/' + repository::kAnyText);
  };
  const auto& changes = repository_.changes;
  for (auto at = changes.lower_bound(start); at != changes.end() && at->first.starts_with(start); ++at)
    if (repository::overlap(pattern, at->first) || (at->second.may_be_tree && leads_through(at->first)))
      search.found.insert(at->first);
  for (auto at = repository_.links.lower_bound(start); at != repository_.links.end() && at->starts_with(start); ++at) {
    if (repository::overlap(pattern, *at)) find_matching(*at, search, 0);
    if (leads_through(*at) && load::file_kind(*at) == load::FileKind::Directory)
      find_matching(*at + '/' + any_file_like(pattern), search, 0);
  }
}

void ChangeIndex::find_in_directory(const std::string& directory, Search& search) {
  find_matching(directory, search, 0);
  const std::string real = repository::without_links(directory);
  if (!search.directories.insert(real).second) return;
  const std::string start = real + '/';
  const auto& changes = repository_.changes;
  for (auto at = changes.lower_bound(start); at != changes.end() && at->first.starts_with(start); ++at)
    if (belongs_to(at->first, real)) search.found.insert(at->first);
  for (auto at = repository_.links.lower_bound(start); at != repository_.links.end() && at->starts_with(start); ++at)
    if (belongs_to(*at, real)) find_in_directory(*at, search);
}

bool ChangeIndex::belongs_to(const std::string& path, const std::string& directory) {
  const std::string_view relative = std::string_view(path).substr(directory.size() + 1);
  if (is_document_or_test(path) || relative.starts_with("tests/") || relative.starts_with("docs/")) return false;
  for (std::string above = repository::parent_of(path); above.size() > directory.size();
       above = repository::parent_of(above))
    if (has_configuration(above)) return false;
  return true;
}

std::string ChangeIndex::owner_of(const std::string& path) {
  for (std::string above = path; above.size() > repository_.top.size();) {
    above = repository::parent_of(above);
    if (has_configuration(above)) return above;
  }
  return {};
}

bool ChangeIndex::has_configuration(const std::string& directory) {
  const auto [entry, is_new] = configurations_.try_emplace(directory, false);
  if (is_new) entry->second = is_configuration_directory(directory);
  return entry->second;
}

const std::string& ChangeIndex::link_target(const std::string& path) {
  const auto [entry, is_new] = targets_.try_emplace(path);
  if (std::error_code ignored; is_new) entry->second = std::filesystem::read_symlink(path, ignored).string();
  return entry->second;
}

}  // namespace pravo::affected
