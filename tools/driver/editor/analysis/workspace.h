// What the language server knows: folders, open documents, and the analysis of the roots that they belong to
// (docs/internals/language-server.md). It knows no protocol. Paths are absolute and normalised.
#pragma once

#include <any>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/load/directory_files.h"
#include "ir/base/isolation.h"
#include "tools/driver/check/finding.h"
#include "tools/driver/editor/analysis/pace.h"

namespace pravo::driver {

struct Compilation;
struct ValueSet;

// A root compiled from the editor's text, with its syntax trees and facts. Edits only outdate it.
struct Snapshot {
  std::string root;                                         // the directory
  std::shared_ptr<Compilation> compilation;                 // never null; keeps its `schemas` alive
  std::vector<std::string> paths;                           // by FileId; empty for a source that is no file
  mutable std::any query_cache;                             // what queries derive from the compilation
  std::shared_ptr<const std::vector<ValueSet>> value_sets;  // null if errors keep it from being evaluated
  std::vector<SourceRange> unfinished;                      // code with errors, whose values are unknown
  bool has_findings = false;                                // with their fixes
  bool is_outdated = false;

  std::optional<FileId> find(const std::string& path) const;
  const std::string& path(FileId file) const { return paths[file.index]; }
};

enum class Freshness : uint8_t {
  Current,
  Recent,  // for a large root, the text may be that before the latest edits
};

struct WorkspaceAnalysis {
  // All findings of each file whose findings differ from those last returned; none clears the file. A finding without
  // a location is listed under the first open document of its root.
  std::map<std::string, std::vector<Finding>> changed;
  // Internal errors, one sentence each. Such a root has no findings until it is edited again.
  std::vector<std::string> failures;
  // For each root of the open documents, the providers that are neither installed nor have a schema.
  std::map<std::string, std::vector<std::string>> uninstalled;
  bool cancelled = false;  // the next call continues
  bool partial = false;    // full checks are left for a pause
};

// How often a root was checked in each way.
struct CheckCounts {
  uint64_t full = 0;
  uint64_t sliced = 0;
  uint64_t previewed = 0;
};

// One thread at a time may call it; another may set a CancelFlag. No internal error of an analysis leaves it, provided
// that the program has called enable_crash_recovery().
class Workspace {
 public:
  Workspace();
  Workspace(const Workspace&) = delete;
  Workspace& operator=(const Workspace&) = delete;
  ~Workspace();

  // The callers of a module are searched in the folders. Documents may lie outside them.
  void add_folder(const std::string& directory);
  void remove_folder(const std::string& directory);
  const std::vector<std::string>& folders() const;

  // These only record the change. A document need not exist on disk.
  void open(const std::string& path, std::string text);
  void change(const std::string& path, std::string text);
  void close(const std::string& path);
  // A file or a directory was created, written (also by a save) or deleted.
  void changed_on_disk(const std::string& path);

  bool is_open(const std::string& path) const;
  std::vector<std::string> open_documents() const;
  // The editor's text, else that on disk. Null if there is neither.
  std::shared_ptr<const std::string> text(const std::string& path) const;
  // Grows with every change above.
  uint64_t revision() const;

  // Checks the roots of the open documents that have changed since the last call. Those that it leaves to a later call
  // have no findings in the edited files.
  WorkspaceAnalysis analyze(const CancelFlag* cancel = nullptr, Pace pace = Pace::Complete);
  CheckCounts check_counts() const;
  // What analyze() last returned for the file.
  const std::vector<Finding>& findings(const std::string& path) const;
  // Those of them that touch the bytes [begin, end], with the fixes that only a snapshot has. Call analyze() first.
  std::vector<Finding> findings_with_fixes(const std::string& path, uint32_t begin, uint32_t end);

  // The directories through which `check FOLDER/...` checks the file, sorted: the roots that call its module or import
  // its package, else its own directory. Empty if the file belongs to no configuration.
  std::vector<std::string> roots_of(const std::string& path);
  // Every root in the folders and of the open documents, sorted.
  std::vector<std::string> roots();
  // The files of either language (.tf, .tf.json, .tfvars, .tftest.hcl, .cue) in the folders, and the open documents.
  std::vector<std::string> source_files();

  // The current text of the root, compiled on the first call after a change. Null after a cancellation or an
  // internal error, which the next analyze() reports. Only the most recently used snapshots are kept.
  std::shared_ptr<const Snapshot> snapshot(const std::string& root, Freshness freshness = Freshness::Current);
  // Compiles one of the snapshots that are only recent. False if there was none.
  bool renew_snapshot(const CancelFlag* cancel);

  // Runs `work` so that load::read_file(), load::list_directory() and compile() see the open documents.
  void with_documents(llvm::function_ref<void()> work) const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace pravo::driver
