// Converts diagnostics to findings: computes positions, masks secret literals and copies source excerpts.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/check/finding.h"
#include "tools/driver/compile/secret_text.h"

namespace pravo::driver {

struct Compilation;

// Gives the path to report for the name of a source file.
using PathOfSource = std::function<std::string(std::string_view name)>;
// Concatenates, and normalises only a name that leads out of the prefix.
PathOfSource prefixed_paths(std::string prefix);

class FindingBuilder {
 public:
  using EnclosingBlock = std::function<std::string(SourceRange)>;

  FindingBuilder(const SourceManager& sources, PathOfSource path_of, EnclosingBlock enclosing_block = {});
  // Without `path_of`, paths are normalised lexically.
  explicit FindingBuilder(const Compilation& compilation, PathOfSource path_of = {});

  FindingLocation locate(SourceRange range);
  Finding make(const Diagnostic& diagnostic, Excerpts excerpts = Excerpts::None);

 private:
  std::optional<FindingExcerpt> excerpt(SourceRange range, const FindingLocation& location, Excerpts kind);
  FindingExcerpt first_line(SourceRange range, const FindingLocation& location);
  FindingExcerpt lines(SourceRange range, const FindingLocation& location);

  const SourceManager& sources_;
  PathOfSource path_of_;
  EnclosingBlock enclosing_block_;
  SecretText secrets_;
  std::map<FileId, std::string> paths_;
};

// The file may be a part of several modules, and the finding may hold for only one of them.
void note_linked_file(Finding& finding, const std::string& link);

// Unused declarations and uninstalled modules, of which a large repository has thousands.
bool is_bulk_warning(DiagnosticKind kind);
// A run copies no first lines for bulk warnings, since few of them are listed. This reads their files again.
void add_missing_excerpts(const std::vector<Finding*>& findings);

}  // namespace pravo::driver
