#include "tools/driver/check/fixes.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "frontend/terraform/edit/layout.h"
#include "frontend/terraform/edit/unused_locals.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/check/finding.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/migration/migration.h"

namespace pravo::driver {

namespace {

using RangeStart = std::pair<FileId, uint32_t>;
using MigrationsByFinding = std::map<RangeStart, std::shared_ptr<const SecretMigration>>;

RangeStart start_of(SourceRange range) { return {range.file, range.begin}; }

MigrationsByFinding reported_migrations(const Compilation& compilation, edit::ParsedFiles& files,
                                        const MigrationOptions& options) {
  std::set<RangeStart> reported;
  for (const Diagnostic& diagnostic : compilation.diags.all())
    if (diagnostic.kind == diag::SecretInState.kind) reported.insert(start_of(diagnostic.range));
  MigrationsByFinding out;
  if (reported.empty()) return out;
  auto is_reported = [&](SourceRange range) { return reported.contains(start_of(range)); };
  for (SecretMigration& planned : plan_secret_migrations(compilation, files, options, is_reported)) {
    const auto migration = std::make_shared<SecretMigration>(std::move(planned));
    for (const SourceRange range : migration->findings) out[start_of(range)] = migration;
  }
  return out;
}

void adopt_line_ending(const SourceManager& sources, FixEdit& fix) {
  if (!fix.range.valid() || edit::line_ending(sources.text(fix.range.file)) == "\n") return;
  std::string& text = fix.replacement;
  for (size_t at = text.find('\n'); at != std::string::npos; at = text.find('\n', at + 1))
    if (at == 0 || text[at - 1] != '\r') text.insert(at++, 1, '\r');
}

// The text may be a fragment with syntax errors, so the lexer is of no use.
bool drops_comment(std::string_view text, std::string_view replacement) {
  bool quoted = false;
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') quoted = !quoted;
    if (quoted && text[at] == '\\') ++at;
    if (quoted) continue;
    for (const std::string_view opening : {"#", "//", "/*"})
      if (text.substr(at).starts_with(opening) && replacement.find(opening) == std::string_view::npos) return true;
  }
  return false;
}

// Empty if nothing that Terragrunt adds stands in the way of the fix.
std::string_view obstacle_of_terragrunt(const Circumstances& facts, const Diagnostic& d) {
  if (std::ranges::any_of(d.fixes, [&](const FixEdit& fix) { return facts.generated_source(fix.range) != nullptr; }))
    return "it would edit a file that Terragrunt generates";
  return facts.has_unknown_generated && d.kind == diag::UnusedLocal.kind ? "a file that Terragrunt adds may use it"
                                                                         : "";
}

}  // namespace

FixSafety fix_safety(DiagnosticKind kind) {
  if (kind.has(diag::kSafeFix)) return FixSafety::Safe;
  return kind.has(diag::kFixById) ? FixSafety::ById : FixSafety::Suggestion;
}

std::string_view fix_safety_name(DiagnosticKind kind) {
  const FixSafety safety = fix_safety(kind);
  return safety == FixSafety::Safe ? "safe" : safety == FixSafety::ById ? "unsafe" : "suggestion";
}

std::string fix_description(const Finding& finding) {
  std::string text;
  for (const FindingEdit& edit : finding.fixes)
    if (const std::string_view summary = fix_summary(edit); text.find(summary) == std::string::npos)
      text.append(text.empty() ? "" : "; ").append(summary);
  return text;
}

std::string_view fix_summary(const FindingEdit& edit) {
  return std::string_view(edit.description).substr(0, edit.description.find('\n'));
}

std::vector<std::string_view> fix_caveats(const Finding& finding) {
  const DiagnosticRow& row = finding.kind.row();
  if (!row.has(diag::kFixById) || finding.fixes.empty()) return {};
  if (!row.fix_caveat.empty()) return {row.fix_caveat};
  const std::string_view lines = finding.fixes.front().description;
  std::vector<std::string_view> out;
  for (size_t at = lines.find('\n'); at != std::string_view::npos;) {
    const size_t begin = at + 1;
    at = lines.find('\n', begin);
    out.push_back(lines.substr(begin, at - begin));
  }
  return out;
}

bool fix_deletes_comment(const SourceManager& sources, const Diagnostic& diagnostic) {
  // Its fix is made from tokens, which tell a comment from a `#` in a heredoc.
  if (diagnostic.kind == diag::UnusedLocal.kind) return false;
  return std::ranges::any_of(diagnostic.fixes, [&](const FixEdit& fix) {
    return fix.range.valid() && drops_comment(sources.text(fix.range), fix.replacement);
  });
}

void attach_fixes(Compilation& compilation, FixDetail detail, MigrationOptions options) {
  if (!compilation.configuration->readable() || !compilation.is_terraform()) return;
  edit::ParsedFiles files(compilation.sources, compilation.prefix);
  edit::UnusedLocals locals(files);
  options.explains = detail == FixDetail::Explained;
  const MigrationsByFinding migrations =
      detail == FixDetail::None ? MigrationsByFinding() : reported_migrations(compilation, files, options);
  const auto attach = [&](Diagnostic& diagnostic) {
    std::string obstacle;
    if (diagnostic.kind == diag::UnusedLocal.kind && detail != FixDetail::Migrations) {
      if (auto fix = locals.removal(diagnostic.range, obstacle)) diagnostic.fixes = {std::move(*fix)};
    } else if (diagnostic.kind == diag::SecretInState.kind) {
      if (const auto found = migrations.find(start_of(diagnostic.range)); found != migrations.end()) {
        diagnostic.fixes = found->second->edits;
        obstacle = found->second->obstacle;
      }
    } else if (fix_deletes_comment(compilation.sources, diagnostic) ||
               (diagnostic.kind == diag::IgnoreChangesWildcard.kind && diagnostic.fixes.empty())) {
      diagnostic.fixes.clear();
      obstacle = "the edit would delete a comment";
    }
    if (detail == FixDetail::Explained) diagnostic.fix_obstacle = std::move(obstacle);
    for (FixEdit& fix : diagnostic.fixes) adopt_line_ending(compilation.sources, fix);
  };
  compilation.diags.revise([&](Diagnostic& diagnostic) {
    if (detail > FixDetail::Migrations || !migrations.empty()) attach(diagnostic);
    if (const std::string_view obstacle = obstacle_of_terragrunt(compilation.circumstances, diagnostic);
        !obstacle.empty()) {
      diagnostic.fixes.clear();
      diagnostic.fix_obstacle = obstacle;
    }
    return true;
  });
}

}  // namespace pravo::driver
