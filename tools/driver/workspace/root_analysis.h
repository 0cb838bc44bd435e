// The findings of one root, kept up to date with the editor's text.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/check/finding.h"
#include "tools/driver/workspace/documents.h"

namespace pravo::driver {

// By resolved path. The empty path has those without a location.
using FindingsByFile = std::map<std::string, std::vector<Finding>>;

template <class AnyFinding, class Visit>
void for_each_location(AnyFinding& finding, Visit visit) {
  visit(finding.location);
  for (auto& note : finding.notes) visit(note.location);
  for (auto& step : finding.trace) visit(step.location);
  for (auto& fix : finding.fixes) visit(fix.location);
}

struct AnalysisTarget {
  std::string root;
  std::string var_file;  // not empty: as with `-var-file`, and only the findings in that file count
  bool operator<(const AnalysisTarget& other) const {
    return root != other.root ? root < other.root : var_file < other.var_file;
  }
};

class RootAnalysis {
 public:
  explicit RootAnalysis(AnalysisTarget target);
  RootAnalysis(const RootAnalysis&) = delete;
  RootAnalysis& operator=(const RootAnalysis&) = delete;
  ~RootAnalysis();

  // The text of an open document has changed.
  void edited(const std::string& path);
  // A document was opened or closed.
  void replaced(const std::string& path);
  // Anything may have changed.
  void invalidate() { stale_ = true; }
  bool is_current() const { return !stale_ && edited_.empty(); }

  // Adds the files whose findings may have changed. May be cancelled and called again.
  void update(const DocumentTexts& documents, std::set<std::string>& touched);
  // After an internal error in update(): no findings, until the next change.
  void give_up(std::set<std::string>& touched);

  const FindingsByFile& findings() const { return findings_; }

 private:
  void check_in_full(const DocumentTexts& documents, std::set<std::string>& touched);
  void replace_findings(FindingsByFile findings, std::set<std::string>& touched);

  AnalysisTarget target_;
  FindingsByFile findings_;
  FileAccesses inputs_;
  std::set<std::string> edited_;
  bool stale_ = true;
  bool failed_ = false;
};

}  // namespace pravo::driver
