#include "tools/driver/editor/analysis/findings_by_file.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "frontend/files/files.h"
#include "ir/diagnostics/load.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

RootFindings::RootFindings(const Compilation& compilation, std::string root, DocumentFileSystem& files)
    : sources_(compilation.sources),
      root_(std::move(root)),
      files_(files),
      builder_(compilation, [this](std::string_view name) { return files_.resolve(load::join_path(root_, name)); }) {}

Finding RootFindings::make(const Diagnostic& diagnostic) {
  Finding finding = builder_.make(diagnostic);
  add_roots(finding.roots, {{root_, diagnostic.environments}});
  if (!diagnostic.range.valid()) return finding;
  const std::string path = load::join_path(root_, sources_.name(diagnostic.range.file));
  const std::string name = path.substr(path.rfind('/') + 1);
  std::error_code ignored;
  const bool dangling = finding.kind == diag::FileUnreadable.kind && std::filesystem::is_symlink(path, ignored);
  if (dangling || finding.location.path != load::join_path(files_.resolve(parent_directory(path)), name))
    note_linked_file(finding, path);
  return finding;
}

TextDifference::TextDifference(std::string_view before, std::string_view after) {
  begin_ = static_cast<uint32_t>(std::mismatch(before.begin(), before.end(), after.begin(), after.end()).first -
                                 before.begin());
  before.remove_prefix(begin_);
  after.remove_prefix(begin_);
  const auto suffix = static_cast<uint32_t>(
      std::mismatch(before.rbegin(), before.rend(), after.rbegin(), after.rend()).first - before.rbegin());
  old_end_ = begin_ + static_cast<uint32_t>(before.size()) - suffix;
  new_end_ = begin_ + static_cast<uint32_t>(after.size()) - suffix;
}

std::optional<uint32_t> TextDifference::moved(uint32_t offset) const {
  if (offset < begin_) return offset;
  if (offset < old_end_) return std::nullopt;
  return offset - old_end_ + new_end_;
}

std::optional<SourceRange> TextDifference::moved(FileId file, uint32_t begin, uint32_t end) const {
  if (begin < begin_ && end <= begin_) return SourceRange{file, begin, end};
  if (begin < old_end_ || end == old_end_) return std::nullopt;
  return SourceRange{file, begin - old_end_ + new_end_, end - old_end_ + new_end_};
}

void move_findings(FindingsByFile& findings, const std::string& path, const SourceManager& after,
                   llvm::function_ref<std::optional<SourceRange>(const FindingLocation&)> moved,
                   llvm::function_ref<void(const Finding&)> on_drop, std::set<std::string>& touched) {
  FindingBuilder positions(after, prefixed_paths(""));
  for (auto& entry : findings) {
    std::erase_if(entry.second, [&](const Finding& finding) {
      bool outdated = false;
      for_each_location(finding, [&](const FindingLocation& at) { outdated |= at.path == path && !moved(at); });
      if (outdated) on_drop(finding);
      if (outdated) touched.insert(entry.first);
      return outdated;
    });
    for (Finding& finding : entry.second) {
      for_each_location(finding, [&](FindingLocation& at) {
        if (at.path != path) return;
        at = positions.locate(*moved(at));
        touched.insert(entry.first);
      });
    }
  }
}

}  // namespace pravo::driver
