// The compilations that queries read. A few are kept, so that memory does not grow with edits or with roots.
#pragma once

#include <list>
#include <memory>
#include <optional>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/analysis/workspace.h"

namespace pravo::driver {

// Paths are resolved, except those in a Snapshot.
class SnapshotCache {
 public:
  using EditorPath = llvm::function_ref<std::string(const std::string& resolved)>;

  // After these two, the snapshots of large roots are still recent.
  void edited(const std::string& path);
  void outdate();
  // After these two they are gone.
  void replaced(const std::string& path);
  void invalidate() { entries_.clear(); }

  // Null unless there is one that is fresh enough.
  std::shared_ptr<const Snapshot> find(const std::string& root, Freshness freshness);
  std::optional<std::string> outdated_root() const;
  std::shared_ptr<const Snapshot> compile(const std::string& root, const DocumentTexts& documents,
                                          EditorPath editor_path, bool with_findings);

 private:
  struct Entry {
    std::string root;
    std::shared_ptr<Snapshot> snapshot;
    FileAccesses inputs;
    size_t stamp;  // of `inputs` on disk
  };

  void drop_small_outdated();

  std::list<Entry> entries_;  // most recently used first
};

}  // namespace pravo::driver
