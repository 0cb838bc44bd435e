#include "tools/driver/check/fixes.h"

#include <array>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "frontend/terraform/edit/layout.h"
#include "frontend/terraform/edit/unused_locals.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/check/migration.h"
#include "tools/driver/compile.h"

namespace pravo::driver {

namespace {

// docs/guide/fixing.md says why each other fix is not safe.
constexpr std::array kSafeFixes = {diag::QuotedReference.kind, diag::UnusedLocal.kind, diag::InvalidType.kind,
                                   diag::IgnoreChangesWildcard.kind, diag::DependsOnAttribute.kind};

struct FixCaveat {
  std::string_view id;
  std::string_view text;
};

constexpr std::array kFixCaveats = {
    FixCaveat{"secret-in-state",
              "The next apply rotates a generated password, and the state keeps no copy of the new one. From then on "
              "the secret is written only when its `_wo_version` changes."},
    FixCaveat{"could-be-ephemeral", "A saved plan no longer holds the variable, so `apply` needs its value again."},
    FixCaveat{"sensitive-in-output", "The output is hidden in plans and in the listing of `output`."},
};

using RangeStart = std::pair<FileId, uint32_t>;
using MigrationsByFinding = std::map<RangeStart, std::shared_ptr<const SecretMigration>>;

RangeStart start_of(SourceRange range) { return {range.file, range.begin}; }

MigrationsByFinding reported_migrations(const Compilation& compilation, edit::ParsedFiles& files) {
  std::set<RangeStart> reported;
  for (const Diagnostic& diagnostic : compilation.diags.all())
    if (diagnostic.kind == diag::SecretInState.kind) reported.insert(start_of(diagnostic.range));
  MigrationsByFinding out;
  if (reported.empty()) return out;
  for (SecretMigration& planned : plan_secret_migrations(compilation, files)) {
    const auto migration = std::make_shared<SecretMigration>(std::move(planned));
    for (const SourceRange range : migration->findings) {
      out[start_of(range)] = migration;
      if (reported.contains(start_of(range))) continue;
      migration->edits.clear();
      migration->obstacle = "another finding about the same secret is suppressed";
    }
  }
  return out;
}

void adopt_line_ending(const SourceManager& sources, FixEdit& fix) {
  if (!fix.range.valid() || edit::line_ending(sources.text(fix.range.file)) == "\n") return;
  std::string& text = fix.replacement;
  for (size_t at = text.find('\n'); at != std::string::npos; at = text.find('\n', at + 1))
    if (at == 0 || text[at - 1] != '\r') text.insert(at++, 1, '\r');
}

}  // namespace

FixSafety fix_safety(DiagnosticKind kind) {
  // By id, since find_diagnostic() returns a copy of the row.
  for (const DiagnosticKind safe : kSafeFixes)
    if (diagnostic_id(safe) == diagnostic_id(kind)) return FixSafety::Safe;
  return fix_caveat(kind).empty() ? FixSafety::Suggestion : FixSafety::ById;
}

std::string_view fix_caveat(DiagnosticKind kind) {
  for (const FixCaveat& caveat : kFixCaveats)
    if (caveat.id == diagnostic_id(kind)) return caveat.text;
  return {};
}

void attach_fixes(Compilation& compilation, FixDetail detail) {
  if (detail == FixDetail::None || !compilation.configuration->readable() || !compilation.is_terraform()) return;
  edit::ParsedFiles files(compilation.sources, compilation.prefix);
  edit::UnusedLocals locals(files);
  const MigrationsByFinding migrations = reported_migrations(compilation, files);
  Diagnostics fixed;
  for (Diagnostic diagnostic : compilation.diags.all()) {
    std::string obstacle;
    if (diagnostic.kind == diag::UnusedLocal.kind) {
      if (auto fix = locals.removal(diagnostic.range, obstacle)) diagnostic.fixes = {std::move(*fix)};
    } else if (diagnostic.kind == diag::SecretInState.kind) {
      if (const auto found = migrations.find(start_of(diagnostic.range)); found != migrations.end()) {
        diagnostic.fixes = found->second->edits;
        obstacle = found->second->obstacle;
      }
    }
    if (detail == FixDetail::Explained && !obstacle.empty())
      diagnostic.notes.push_back({{}, std::string(kNotFixed) + obstacle});
    for (FixEdit& fix : diagnostic.fixes) adopt_line_ending(compilation.sources, fix);
    fixed.add(std::move(diagnostic));
  }
  compilation.diags = std::move(fixed);
}

}  // namespace pravo::driver
