// What Git says has changed.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace pravo::affected {

struct Change {
  bool may_be_tree = false;  // it is or was a symbolic link or a submodule, so what lies below it has changed too
  std::string old_blob;      // the id of its former text; empty if there was none
};

// Paths are absolute.
struct Repository {
  std::string error;
  std::string top;
  std::string working_directory;
  std::string merge_base;
  std::map<std::string, Change> changes;  // a rename is a deletion and an addition
  std::set<std::string> files;            // tracked, or untracked and not ignored
  std::set<std::string> links;            // those of them that are symbolic links
  std::set<std::string> absent;           // those that a sparse checkout lacks
  std::set<std::string> absent_submodules;
  std::string unreadable_base;  // a merge base whose trees a partial clone lacks, so anything may have changed

  // Relative to the working directory, and so that no program takes it for an option.
  std::string shown(const std::string& path) const;
};

// The repository around `directory`, with the changes from the merge base of `since` and HEAD to the working tree.
// With `is_reversed`, they are those from that merge base to `since`.
Repository read_repository(const std::string& directory, const std::string& since, bool is_reversed = false);

// The former texts of changed files, by path. A partial clone may lack some.
std::map<std::string, std::string> read_old_texts(const Repository& repository, const std::vector<std::string>& paths);

}  // namespace pravo::affected
