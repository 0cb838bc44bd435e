#include "tools/driver/compile/work_tree.h"

#include <fnmatch.h>

#include <algorithm>

#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/base/text_encoding.h"
#include "tools/driver/compile/git_index.h"

namespace pravo::driver {

namespace {

std::string text_or_nothing(const std::string& path) {
  return load::file_kind(path) == load::FileKind::Regular ? load::read_file(path).text : "";
}

std::string git_directory(const std::string& top) {
  const std::string text = text_or_nothing(join_path(top, ".git"));
  llvm::StringRef named(text);
  return join_path(top, named.consume_front("gitdir: ") ? named.rtrim() : ".git");
}

// Linked work trees share the settings of the main one.
std::string common_git_directory(const std::string& top) {
  const std::string own = git_directory(top);
  return join_path(own, llvm::StringRef(text_or_nothing(own + "/commondir")).rtrim());
}

std::vector<std::string> segments_of(llvm::StringRef path) {
  std::vector<std::string> out;
  for (const llvm::StringRef part : llvm::split(path, '/')) out.push_back(part.str());
  return out;
}

bool matches_segments(const std::vector<std::string>& pattern, const std::vector<std::string>& path) {
  // reached[n]: the pattern so far matches the first n segments.
  std::vector<char> reached(path.size() + 1);
  reached[0] = 1;
  for (const std::string& segment : pattern) {
    std::vector<char> next(reached.size());
    for (size_t n = 0; n < path.size(); ++n) {
      if (reached[n] == 0) continue;
      if (segment == "**")
        std::fill(next.begin() + static_cast<std::ptrdiff_t>(&segment == &pattern.back() ? n + 1 : n), next.end(), 1);
      else if (::fnmatch(segment.c_str(), path[n].c_str(), 0) == 0)
        next[n + 1] = 1;
    }
    reached = std::move(next);
  }
  return reached.back() != 0;
}

}  // namespace

// `.git` is a file in a linked work tree or a submodule.
bool is_work_tree_top(const std::string& directory) {
  return load::file_kind(join_path(directory, ".git")) != load::FileKind::Missing;
}

std::string absent_submodule(const std::string& path, const std::string& top) {
  const std::string text = top.empty() ? "" : text_or_nothing(join_path(top, ".gitmodules"));
  for (const llvm::StringRef line : llvm::split(text, '\n')) {
    const auto [key, value] = line.split('=');
    if (key.trim() != "path") continue;
    std::string name = value.trim().trim('"').str();
    const std::string directory = join_path(top, name);
    if (std::error_code ignored;
        (path + '/').starts_with(directory + '/') && load::directory_entries(directory, ignored).empty())
      return name;
  }
  return {};
}

std::string work_tree_top(std::string directory) {
  if (!directory.starts_with('/')) return {};
  for (; !is_work_tree_top(directory); directory = path_dirname(directory))
    if (directory == "/") return {};
  return directory;
}

void IgnoredPaths::add_rules(const std::string& file, std::vector<Rule>& out) {
  const std::string text = text_or_nothing(file);
  for (llvm::StringRef line : llvm::split(without_byte_order_mark(text), '\n')) {
    line.consume_back("\r");
    while (std::string_view(line).ends_with(' ') && !std::string_view(line).ends_with("\\ ")) line = line.drop_back();
    if (line.empty() || line.front() == '#') continue;
    Rule& rule = out.emplace_back();
    rule.is_negated = line.consume_front("!");
    rule.needs_directory = line.consume_back("/");
    rule.is_anchored = line.contains('/');
    line.consume_front("/");
    rule.segments = segments_of(line);
  }
}

const IgnoredPaths::Level& IgnoredPaths::level_of(const std::string& directory) {
  const auto [entry, is_new] = levels_.try_emplace(directory);
  Level& level = entry->second;
  if (!is_new || directory.size() < 2) return level;
  level.length = directory.size();
  if (is_work_tree_top(directory)) {
    add_rules(common_git_directory(directory) + "/info/exclude", level.rules);
  } else {
    level.parent = &level_of(path_dirname(directory));
    level.is_ignored = matches_rules(directory, true);
  }
  add_rules(directory + "/.gitignore", level.rules);
  return level;
}

// The last matching line of the nearest file decides. No line brings back what is in an ignored directory.
bool IgnoredPaths::matches_rules(const std::string& path, bool is_directory) {
  const std::string name(path_basename(path));
  for (const Level* level = &level_of(path_dirname(path)); level != nullptr; level = level->parent) {
    if (level->is_ignored) return true;
    if (level->rules.empty()) continue;
    const std::vector<std::string> below = segments_of(llvm::StringRef(path).substr(level->length + 1));
    for (const Rule& rule : llvm::reverse(level->rules))
      if ((is_directory || !rule.needs_directory) && !rule.segments.empty() &&
          (rule.is_anchored ? matches_segments(rule.segments, below)
                            : ::fnmatch(rule.segments.front().c_str(), name.c_str(), 0) == 0))
        return !rule.is_negated;
  }
  return false;
}

bool IgnoredPaths::may_be_tracked(const std::string& path) {
  const std::string top = work_tree_top(path_dirname(path));
  if (top.empty()) return false;
  const auto [entry, is_new] = tracked_.try_emplace(top);
  std::optional<std::vector<std::string>>& paths = entry->second;
  if (is_new) paths = read_git_index(git_directory(top) + "/index");
  if (!paths) return true;
  const std::string name = relative_path(top, path);
  const auto below = std::ranges::lower_bound(*paths, name + '/');
  return std::ranges::binary_search(*paths, name) || (below != paths->end() && below->starts_with(name + '/'));
}

bool IgnoredPaths::contains(const std::string& path, bool is_directory) {
  return matches_rules(path, is_directory) && !may_be_tracked(path);
}

bool IgnoredPaths::is_nested_work_tree(const std::string& directory) {
  if (level_of(directory).parent != nullptr || work_tree_top(path_dirname(directory)).empty()) return false;
  // `git add -A` records a linked work tree like a submodule.
  return common_git_directory(directory) != git_directory(directory) || !may_be_tracked(directory);
}

}  // namespace pravo::driver
