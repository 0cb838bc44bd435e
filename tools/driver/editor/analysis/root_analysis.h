// The findings of one root, kept up to date with the editor's text.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/analysis/findings_by_file.h"
#include "tools/driver/editor/analysis/pace.h"

namespace pravo::driver {

namespace incremental {
class IncrementalCheck;
}  // namespace incremental

struct AnalysisTarget {
  std::string root;
  std::string var_file;  // not empty: as with `-var-file`, and only the findings in that file count
  bool operator==(const AnalysisTarget&) const = default;
  bool operator<(const AnalysisTarget& other) const {
    return root != other.root ? root < other.root : var_file < other.var_file;
  }
};

struct CheckEffort {
  enum class Kind : uint8_t { Full, Slice, Preview };
  Kind kind;
  size_t bytes;  // what it counts towards kKeystrokeBytes
};

class RootAnalysis {
 public:
  explicit RootAnalysis(AnalysisTarget target);
  RootAnalysis(const RootAnalysis&) = delete;
  RootAnalysis& operator=(const RootAnalysis&) = delete;
  ~RootAnalysis();

  // The text of an open document has changed.
  void edited(const std::string& path);
  // A document was opened or closed. `same_text`: it equals the file on disk.
  void replaced(const std::string& path, bool same_text);
  // Anything may have changed.
  void invalidate();
  // Something may have changed that only a full check reads.
  void check_in_pause() { due_ = std::max(due_, Due::InPause); }
  // Leaves the changes so far to the full check.
  void postpone() { due_ = std::min(due_, Due::InPause); }
  bool is_due(Pace pace) const { return due_ >= (pace == Pace::Keystroke ? Due::Now : Due::InPause); }
  const std::set<std::string>& edited_files() const { return edited_; }

  // Adds the files whose findings may have changed. May be cancelled and called again.
  CheckEffort update(Pace pace, const DocumentTexts& documents, std::set<std::string>& touched);
  // After an internal error in update(): no findings, until the next change.
  void give_up(std::set<std::string>& touched);

  // The empty path has those without a location. An edited file has none, since they are of an older text.
  std::vector<Finding> findings(const std::string& path) const;
  // Whether findings() has the advice on this file, and the root module holds it or a link of that name to it.
  bool has_own_file(const std::string& path) const;
  // The addresses of the providers that are neither installed nor have a schema.
  const std::vector<std::string>& uninstalled() const { return uninstalled_; }
  void add_files_with_findings(std::set<std::string>& out) const;

 private:
  enum class Due : uint8_t { No, InPause, Now };

  CheckEffort check_in_full(const DocumentTexts& documents, std::set<std::string>& touched);
  std::optional<CheckEffort> check_incrementally(const DocumentTexts& documents, std::set<std::string>& touched);

  std::optional<CheckEffort> check_syntax(const DocumentTexts& documents, std::set<std::string>& touched);

  AnalysisTarget target_;
  DocumentTexts texts_;  // that `findings_` are of
  FindingsByFile findings_;
  FileAccesses inputs_;
  std::unique_ptr<incremental::IncrementalCheck> incremental_;  // null: it cannot be sliced
  std::set<std::string> edited_;
  std::vector<std::string> uninstalled_;
  size_t bytes_ = 0;  // of the sources of the last full check
  Due due_ = Due::Now;
  bool stale_ = true;  // `incremental_` has missed a change
  bool failed_ = false;
};

}  // namespace pravo::driver
