#include "tools/pravoc/lsp/code_actions.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/text_encoding.h"
#include "ir/diagnostics/suppressible.h"
#include "tools/driver/check/fixes.h"
#include "tools/driver/check/suppress_directives.h"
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
  std::string title(driver::fix_summary(finding.fixes.front()));
  if (title.empty()) title = fmt::format("fix `{}`", finding.kind.row().id);
  title[0] = llvm::toUpper(title[0]);
  const std::vector<std::string_view> caveats = driver::fix_caveats(finding);
  return caveats.empty() ? title : fmt::format("{} ({})", title, fmt::join(caveats, " "));
}

// Whether the text has a comment that ignores the id at the offset.
bool ignores_at(const std::string& path, std::string text, std::string_view id, size_t offset) {
  SourceManager sources;
  Diagnostics unused;
  const FileId file = sources.add(path, std::move(text));
  return llvm::any_of(driver::read_ignore_comments(sources, file, unused), [&](const driver::IgnoredRange& range) {
    return range.id == id && range.begin <= offset && offset < range.end;
  });
}

// A comment above the finding's line. Within a multi-line string it would be text, so it moves up until it works.
std::optional<editor::TextEdit> ignore_comment(std::string_view text, const driver::Finding& finding) {
  constexpr int kMaxLines = 500;
  const std::string& path = finding.location.path;
  const size_t offset = finding.location.begin.byte;
  if (path.empty() || path.ends_with(".json") || offset > text.size() ||
      !is_suppressible(finding.kind, finding.severity))
    return std::nullopt;
  const size_t first = text.size() - without_byte_order_mark(text).size();
  const std::string_view id = finding.kind.row().id;
  const std::string directive = fmt::format("{} pravoc:ignore {}{}", path.ends_with(".cue") ? "//" : "#", id,
                                            text.find("\r\n") != std::string_view::npos ? "\r\n" : "\n");
  size_t at = offset;
  for (int tried = 0; tried < kMaxLines; ++tried, --at) {
    at = std::max(first, text.substr(0, at).rfind('\n') + 1);
    const std::string comment = std::string(text.substr(at, text.find_first_not_of(" \t", at) - at)) + directive;
    if (ignores_at(path, std::string(text).insert(at, comment), id, offset + comment.size()))
      return editor::TextEdit{{path, {static_cast<uint32_t>(at), static_cast<uint32_t>(at)}}, comment};
    if (at == first) break;
  }
  return std::nullopt;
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
    // This runs on save, when the first use of a declaration may not be written yet.
    if (finding.kind.has(diag::kUnused)) continue;
    const std::vector<editor::TextEdit> edits = edits_of_fix(finding);
    const auto is_taken = [&](const editor::TextEdit& edit) {
      return llvm::any_of(all, [&](const editor::TextEdit& other) { return edits_overlap(edit, other); });
    };
    if (llvm::none_of(edits, is_taken)) all.insert(all.end(), edits.begin(), edits.end());
  }
  return all;
}

// Several findings may have one fix.
void add_action(Json& actions, Json action) {
  for (Json& known : actions) {
    if (known["title"] != action["title"] || known["edit"] != action["edit"]) continue;
    known["diagnostics"].push_back(std::move(action["diagnostics"][0]));
    return;
  }
  actions.push_back(std::move(action));
}

std::optional<editor::QuickFix> language_fix(Languages& languages, const std::string& path,
                                             const driver::Finding& finding) {
  if (finding.location.path != path) return std::nullopt;
  for (const std::unique_ptr<editor::Queries>& language : languages)
    if (language->handles(path)) return language->quick_fix(finding.kind, {path, span_of(finding.location)});
  return std::nullopt;
}

Json quick_fixes(Locator& locator, Languages& languages, const std::string& path, editor::Span span,
                 const std::vector<driver::Finding>& findings) {
  // Each takes a pass over the file, and nobody reads a longer menu.
  constexpr size_t kMaxIgnores = 20;
  // Each may take a pass over the workspace.
  constexpr size_t kMaxLanguageFixes = 5;
  size_t language_fixes = 0;
  Json fixes = Json::array();
  Json ignores = Json::array();
  std::map<std::pair<DiagnosticKind, uint32_t>, std::optional<editor::TextEdit>> comments;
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
    if (!finding.fixes.empty()) {
      Json fix = action(fix_title(finding), edits_of_fix(finding),
                        driver::fix_safety(finding.kind) == driver::FixSafety::Safe);
      fix["data"] = {{"safety", driver::fix_safety_name(finding.kind)}};
      add_action(fixes, std::move(fix));
    }
    if (const auto fix = language_fixes < kMaxLanguageFixes ? language_fix(languages, path, finding) : std::nullopt) {
      ++language_fixes;
      add_action(fixes, action(fix->title, fix->edits, false));
    }
    if (ignores.size() == kMaxIgnores) continue;
    const auto [known, is_new] = comments.try_emplace({finding.kind, finding.location.begin.byte});
    if (is_new) known->second = ignore_comment(locator.text(path), finding);
    if (const std::optional<editor::TextEdit>& comment = known->second)
      add_action(ignores, action(fmt::format("Ignore `{}` here", finding.kind.row().id), {&*comment, 1}, false));
  }
  fixes.insert(fixes.end(), ignores.begin(), ignores.end());
  return fixes;
}

}  // namespace

Json code_actions(const Json& params, const Documents& documents, Languages& languages) {
  const std::string path = document_name(string_member(params, "textDocument.uri"));
  Locator locator(documents);
  const editor::Span span = locator.span(path, member(params, "range"));
  Json actions = Json::array();
  if (!is_file_name(path)) return actions;
  driver::Workspace& workspace = documents.workspace();
  const Json& only = member(params, "context.only");
  if (only.empty() || asks_for_kind(only, kQuickFix))
    actions = quick_fixes(locator, languages, path, span, workspace.findings_with_fixes(path, span.begin, span.end));
  if (!asks_for_kind(only, kFixAll)) return actions;
  const std::vector<driver::Finding> findings = workspace.findings_with_fixes(path, 0, UINT32_MAX);
  if (const std::vector<editor::TextEdit> edits = safe_edits(findings); !edits.empty())
    actions.push_back({{"title", "Apply all safe fixes"}, {"kind", kFixAll}, {"edit", locator.workspace_edit(edits)}});
  return actions;
}

}  // namespace pravo::lsp
