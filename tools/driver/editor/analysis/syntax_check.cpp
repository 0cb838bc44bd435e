#include "tools/driver/editor/analysis/syntax_check.h"

#include "frontend/hcl/parse.h"
#include "tools/driver/compile/follow_ups.h"

namespace pravo::driver {

std::vector<Finding> syntax_errors(const std::string& path, std::string_view text) {
  SourceManager sources;
  Diagnostics errors;
  hcl::parse_native(sources, sources.add(path, std::string(text)), errors);
  drop_follow_ups(errors, sources);
  FindingBuilder builder(sources, prefixed_paths(""));
  std::vector<Finding> out;
  for (const Diagnostic& error : errors.all())
    if (is_syntax_error(error.kind)) out.push_back(builder.make(error));
  return out;
}

void renew_syntax_errors(const std::string& path, const std::string& before, const std::string& after,
                         FindingsByFile& findings, std::set<std::string>& touched) {
  SourceManager sources;
  const FileId file = sources.add(path, after);
  std::erase_if(findings[path], [](const Finding& finding) { return is_syntax_error(finding.kind); });
  const TextDifference difference(before, after);
  move_findings(
      findings, path, sources,
      [&](const FindingLocation& at) { return difference.moved(file, at.begin.byte, at.end.byte); },
      [](const Finding&) {}, touched);
  for (Finding& error : syntax_errors(path, after)) findings[path].push_back(std::move(error));
  touched.insert(path);
}

}  // namespace pravo::driver
