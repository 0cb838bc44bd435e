// What Git would say about a work tree. Git is not run: it may be missing, and it would run programs that the
// repository's configuration names.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace pravo::driver {

bool is_work_tree_top(const std::string& directory);
// The top of the work tree that holds the absolute directory; empty if there is none.
std::string work_tree_top(std::string directory);

// The submodule that holds the absolute path and has no files, as `.gitmodules` in `top` names it; else empty.
std::string absent_submodule(const std::string& path, const std::string& top);

// Reads each `.gitignore` once. Paths are absolute and clean, and need not exist.
class IgnoredPaths {
 public:
  // As `git check-ignore`, so a tracked file is not ignored, nor is a directory that holds one. The user's global
  // excludes are left out, since a result should not depend on who asks.
  bool contains(const std::string& path, bool is_directory);
  // Whether the directory is a work tree inside another one, and no submodule of it.
  bool is_nested_work_tree(const std::string& directory);

 private:
  struct Rule {
    std::vector<std::string> segments;
    bool is_negated = false;
    bool is_anchored = false;
    bool needs_directory = false;
  };
  struct Level {
    const Level* parent = nullptr;  // null at the top
    size_t length = 0;              // of the directory's path
    std::vector<Rule> rules;
    bool is_ignored = false;
  };

  static void add_rules(const std::string& file, std::vector<Rule>& out);
  const Level& level_of(const std::string& directory);
  bool matches_rules(const std::string& path, bool is_directory);
  bool may_be_tracked(const std::string& path);

  std::map<std::string, Level> levels_;
  std::map<std::string, std::optional<std::vector<std::string>>> tracked_;  // by top
};

inline bool is_ignored_by_git(const std::string& file) { return IgnoredPaths().contains(file, false); }

}  // namespace pravo::driver
