// The roots that the changes of a Git repository reach, in the order in which to run them (docs/reference/affected.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::affected {

// It holds names of files and blocks, and never a value of the configuration.
struct Reason {
  std::string_view kind;  // "file", "read", "state", "dependency" or "error"
  std::string message;
  std::string file = {};  // that changed
  std::string root = {};  // through which the change arrives
};

// All paths of a result are relative to the working directory.
struct AffectedRoot {
  std::string directory;
  std::string_view kind;           // "terraform", "specification" or "terragrunt"
  size_t level = 0;                // higher than that of each root that it waits for
  std::vector<std::string> after;  // the listed roots that it depends on directly
  std::vector<Reason> reasons;
  size_t more_reasons = 0;  // that are left out
  size_t more_after = 0;    // uncertain dependencies within a cycle that are left out
};

// A directory that may be an affected root, and is not listed.
struct OmittedRoot {
  enum class Kind : uint8_t { Hidden, Library, Module, Absent };
  std::string directory;
  Kind kind;
};

struct Cycle {
  std::vector<std::string> roots;
  bool certain = false;  // false: it closes only through an address that is not fully known
};

struct AffectedRoots {
  std::string error;  // not empty: there is no result
  std::string merge_base;
  std::string unreadable_base;      // not empty: the clone lacks the trees of this commit, so all roots are listed
  std::vector<AffectedRoot> roots;  // by level, then by directory
  std::vector<std::string> deleted;
  std::vector<OmittedRoot> omitted;
  std::vector<Cycle> cycles;
};

// Each of `arguments`, of which there is at least one, is a directory or `DIR/...`.
AffectedRoots find_affected(const std::string& since, const std::vector<std::string>& arguments);
// All roots that the arguments select, in the same order. It needs no repository.
AffectedRoots list_roots(const std::vector<std::string>& arguments);

}  // namespace pravo::affected
