// Tells whether two analyses have found the same error, by its place.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

// Also if they only touch: for `a.b`, evaluation points at `a` and lowering at `.b`.
inline bool is_same_place(SourceRange a, SourceRange b) {
  return a.valid() && a.file == b.file && a.begin <= b.end && b.begin <= a.end;
}

class ErrorRanges {
 public:
  explicit ErrorRanges(const Diagnostics& diags) {
    for (const Diagnostic& d : diags.all())
      if (d.severity == Severity::Error && d.range.valid()) by_file_[d.range.file.index].push_back(d.range);
  }

  bool overlap(SourceRange range) const {
    const auto file = range.valid() ? by_file_.find(range.file.index) : by_file_.end();
    return file != by_file_.end() &&
           std::ranges::any_of(file->second, [&](SourceRange error) { return is_same_place(error, range); });
  }

 private:
  std::map<uint32_t, std::vector<SourceRange>> by_file_;
};

}  // namespace pravo::driver
