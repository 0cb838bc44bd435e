#include "tools/pravoc/report/github.h"

#include <string_view>

#include <fmt/format.h>

#include "runtime/support/visible.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

namespace {

// The runner decodes `%`, CR and LF in a message, and also `:` and `,` in a property.
std::string escape_workflow_text(std::string_view text, std::string_view special) {
  std::string out;
  for (const char c : text) {
    if (special.find(c) == std::string_view::npos)
      out += c;
    else
      out += fmt::format("%{:02X}", static_cast<unsigned>(c));
  }
  return out;
}

std::string workflow_command(const driver::Finding& finding, RepositoryPaths& paths) {
  std::string out =
      fmt::format("::{} ", finding.severity == Severity::Note ? "notice" : severity_word(finding.severity));
  if (const driver::FindingLocation& at = finding.location; !at.path.empty()) {
    out += fmt::format("file={},line={},endLine={},", escape_workflow_text(printable(paths.of(at.path)), "%\r\n:,"),
                       at.begin.line, at.end.line);
    // GitHub allows columns only within one line.
    if (at.begin.line == at.end.line) out += fmt::format("col={},endColumn={},", at.begin.column, at.end.column);
  }
  return out + fmt::format("title={}::{}\n", diagnostic_id(finding.kind),
                           escape_workflow_text(finding_details(finding, paths), "%\r\n"));
}

}  // namespace

std::string render_github(const std::vector<driver::Finding>& findings, Listing listing, RepositoryPaths& paths) {
  // GitHub shows only the first annotations of a step, so the important ones come first.
  std::string out;
  for (const size_t i : rank_findings(findings))
    if (listing.lists(findings[i])) out += workflow_command(findings[i], paths);
  return out;
}

}  // namespace pravo::cli
