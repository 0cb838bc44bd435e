#include "tools/driver/editor/analysis/syntax_check.h"

#include "frontend/hcl/parse.h"
#include "tools/driver/compile/follow_ups.h"

namespace pravo::driver {

void renew_syntax_errors(const std::string& path, const std::string& before, const std::string& after,
                         FindingsByFile& findings, std::set<std::string>& touched) {
  SourceManager sources;
  Diagnostics errors;
  const FileId file = sources.add(path, after);
  hcl::parse_native(sources, file, errors);
  drop_follow_ups(errors, sources);
  std::erase_if(findings[path], [](const Finding& finding) { return is_syntax_error(finding.kind); });
  const TextDifference difference(before, after);
  move_findings(
      findings, path, sources,
      [&](const FindingLocation& at) { return difference.moved(file, at.begin.byte, at.end.byte); },
      [](const Finding&) {}, touched);
  FindingBuilder builder(sources, prefixed_paths(""));
  for (const Diagnostic& error : errors.all())
    if (is_syntax_error(error.kind)) findings[path].push_back(builder.make(error));
  touched.insert(path);
}

}  // namespace pravo::driver
