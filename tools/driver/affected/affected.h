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
  std::string_view kind;  // "file", "read", "state", "object", "dependency" or "error"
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
  std::string environment{};
  std::vector<std::string> earlier{};  // the labels of the roots in earlier levels that it may read
  std::string shared_state{};          // a sentence, if it is declared and has the state of another root
  bool has_own_state = false;          // a backend, an environment or a state file
  bool has_backend = false;
  bool was_broken = false;     // it is listed only because it does not load, and no change reaches it
  std::string renamed_from{};  // a deleted root that had most of its files
  // Labels of listed roots, in any level.
  std::vector<std::string> needs{};    // that it is known to read, in any way
  std::vector<std::string> lookups{};  // whose objects its data sources find

  // "live/app (prod)"
  std::string label() const;
};

// A directory that may be an affected root, and is not listed.
struct OmittedRoot {
  enum class Kind : uint8_t { Hidden, Library, Module, Absent, Unit, Example, Pattern, Broken, Stateless, Ignored };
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
  std::vector<std::string> abandoned;  // the labels of former environments whose state no root has any more
  bool is_order_proved = true;         // no listed root can read the state of one in the same or a later level
};

struct RootQuery {
  std::vector<std::string> arguments;  // at least one; each is a directory or `DIR/...`
  // The changes since any of these commits count. Without one, all roots are listed, and no repository is needed.
  std::vector<std::string> since;
  std::string environment;          // empty: all
  std::vector<std::string> only{};  // if there are any, exactly these directories are listed
  bool is_reversed = false;         // the changes are those that `since` has and the checkout lacks
  bool keeps_others = false;        // `environment` is listed beside the other environments
};

// A root is listed once for each of its environments.
AffectedRoots find_affected(const RootQuery& query);

}  // namespace pravo::affected
