#include "tools/pravoc/lsp/code_actions.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "tools/driver/check/fixes.h"
#include "tools/pravoc/lsp/diagnostics.h"

namespace pravo::lsp {

namespace {

constexpr std::string_view kQuickFix = "quickfix";
constexpr std::string_view kFixAll = "source.fixAll.pravoc";

// Kinds form a hierarchy: `source` also asks for `source.fixAll.pravoc`.
bool asks_for_kind(const Json& only, std::string_view kind) {
  return std::any_of(only.begin(), only.end(), [&](const Json& asked) {
    return asked.is_string() && fmt::format("{}.", kind).starts_with(asked.get<std::string>() + ".");
  });
}

std::vector<editor::TextEdit> edits_of_fix(const driver::Finding& finding) {
  std::vector<editor::TextEdit> edits;
  edits.reserve(finding.fixes.size());
  for (const driver::FindingEdit& fix : finding.fixes)
    edits.push_back({{fix.location.path, span_of(fix.location)}, fix.replacement});
  return edits;
}

// Clients show nothing but the title, so it has the caveat.
std::string fix_title(const driver::Finding& finding) {
  std::string title = finding.fixes.front().description;
  if (title.empty()) title = fmt::format("fix `{}`", finding.kind.row().id);
  title[0] = llvm::toUpper(title[0]);
  const std::string_view caveat = driver::fix_caveat(finding.kind);
  return caveat.empty() ? title : fmt::format("{} ({})", title, caveat);
}

bool edits_overlap(const editor::TextEdit& a, const editor::TextEdit& b) {
  const editor::Span x = a.location.span;
  const editor::Span y = b.location.span;
  return a.location.path == b.location.path && (x.begin == y.begin || (x.begin < y.end && y.begin < x.end));
}

// Of two fixes that overlap, the second is left for the next time.
std::vector<editor::TextEdit> safe_edits(const std::vector<driver::Finding>& findings) {
  std::vector<editor::TextEdit> all;
  for (const driver::Finding& finding : findings) {
    if (driver::fix_safety(finding.kind) != driver::FixSafety::Safe) continue;
    const std::vector<editor::TextEdit> edits = edits_of_fix(finding);
    const auto is_taken = [&](const editor::TextEdit& edit) {
      return llvm::any_of(all, [&](const editor::TextEdit& other) { return edits_overlap(edit, other); });
    };
    if (llvm::none_of(edits, is_taken)) all.insert(all.end(), edits.begin(), edits.end());
  }
  return all;
}

Json quick_fixes(Locator& locator, const std::string& path, editor::Span span,
                 const std::vector<driver::Finding>& findings) {
  Json fixes = Json::array();
  for (const driver::Finding& finding : findings) {
    if (finding.location.end.byte < span.begin || span.end < finding.location.begin.byte) continue;
    const auto action = [&](const std::string& title, std::span<const editor::TextEdit> edits, bool preferred) {
      return Json{{"title", title},
                  {"kind", kQuickFix},
                  {"diagnostics", Json::array({diagnostic_json(locator, path, finding)})},
                  {"isPreferred", preferred},
                  {"edit", locator.workspace_edit(edits)}};
    };
    // An editor applies a preferred action without showing it.
    if (!finding.fixes.empty())
      fixes.push_back(action(fix_title(finding), edits_of_fix(finding),
                             driver::fix_safety(finding.kind) == driver::FixSafety::Safe));
  }
  return fixes;
}

}  // namespace

Json code_actions(const Json& params, const Documents& documents) {
  const std::string path = document_name(string_member(params, "textDocument.uri"));
  Locator locator(documents);
  const editor::Span span = locator.span(path, member(params, "range"));
  Json actions = Json::array();
  if (!is_file_name(path)) return actions;
  const std::vector<driver::Finding>& findings = documents.workspace().findings(path);
  const Json& only = member(params, "context.only");
  if (only.empty() || asks_for_kind(only, kQuickFix)) actions = quick_fixes(locator, path, span, findings);
  if (!asks_for_kind(only, kFixAll)) return actions;
  if (const std::vector<editor::TextEdit> edits = safe_edits(findings); !edits.empty())
    actions.push_back({{"title", "Apply all safe fixes"}, {"kind", kFixAll}, {"edit", locator.workspace_edit(edits)}});
  return actions;
}

}  // namespace pravo::lsp
