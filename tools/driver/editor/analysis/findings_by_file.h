// The findings of a root, and how they follow an edit of the text around them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/check/finding_builder.h"
#include "tools/driver/compile/documents.h"

namespace pravo::driver {

// By resolved path. The empty path has those without a location.
using FindingsByFile = std::map<std::string, std::vector<Finding>>;

// A slice cannot judge such a warning, so it stays as the last full check left it.
inline bool waits_for_full_check(DiagnosticKind kind) {
  return kind.has(diag::kWholeRoot) && kind.row().severity != Severity::Error;
}

template <class AnyFinding, class Visit>
void for_each_location(AnyFinding& finding, Visit visit) {
  visit(finding.location);
  for (auto& note : finding.notes) visit(note.location);
  for (auto& step : finding.trace) visit(step.location);
  for (auto& fix : finding.fixes) visit(fix.location);
}

// Converts the diagnostics of a root as `check` does, but with resolved paths.
class RootFindings {
 public:
  RootFindings(const Compilation& compilation, std::string root, DocumentFileSystem& files);
  RootFindings(const RootFindings&) = delete;
  RootFindings& operator=(const RootFindings&) = delete;

  Finding make(const Diagnostic& diagnostic);

 private:
  const SourceManager& sources_;
  const std::string root_;
  DocumentFileSystem& files_;
  FindingBuilder builder_;
};

// The one replacement that turns a text into another.
class TextDifference {
 public:
  TextDifference(std::string_view before, std::string_view after);

  // Where the byte at an offset of the old text is now. Nothing if it was replaced.
  std::optional<uint32_t> moved(uint32_t offset) const;
  // Nothing if the replacement overlaps the range, or if the range is empty and touches it.
  std::optional<SourceRange> moved(FileId file, uint32_t begin, uint32_t end) const;

 private:
  uint32_t begin_ = 0;
  uint32_t old_end_ = 0;
  uint32_t new_end_ = 0;
};

// Updates the positions in the file at `path`, whose new text is in `after`. A finding is dropped if `moved` has no
// range for one of its locations there.
void move_findings(FindingsByFile& findings, const std::string& path, const SourceManager& after,
                   llvm::function_ref<std::optional<SourceRange>(const FindingLocation&)> moved,
                   llvm::function_ref<void(const Finding&)> on_drop, std::set<std::string>& touched);

}  // namespace pravo::driver
