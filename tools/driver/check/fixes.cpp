#include "tools/driver/check/fixes.h"

#include <algorithm>
#include <array>

#include "frontend/terraform/edit/unused_locals.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"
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
              "The next apply writes the secret again, which rotates a generated password, and the state no longer "
              "has a copy."},
    FixCaveat{"could-be-ephemeral", "A saved plan no longer holds the variable, so `apply` needs its value again."},
    FixCaveat{"sensitive-in-output", "The output is hidden in plans and in the listing of `output`."},
};

}  // namespace

FixSafety fix_safety(DiagnosticKind kind) {
  if (std::find(kSafeFixes.begin(), kSafeFixes.end(), kind) != kSafeFixes.end()) return FixSafety::Safe;
  return fix_caveat(kind).empty() ? FixSafety::Suggestion : FixSafety::ById;
}

std::string_view fix_caveat(DiagnosticKind kind) {
  for (const FixCaveat& caveat : kFixCaveats)
    if (caveat.id == diagnostic_id(kind)) return caveat.text;
  return {};
}

void attach_fixes(Compilation& compilation) {
  if (!compilation.configuration || !compilation.is_terraform()) return;
  edit::ParsedFiles files(compilation.sources, compilation.prefix);
  edit::UnusedLocals locals(files);
  Diagnostics fixed;
  for (Diagnostic diagnostic : compilation.diags.all()) {
    if (diagnostic.kind == diag::UnusedLocal.kind && diagnostic.fixes.empty())
      if (auto fix = locals.removal(diagnostic.range)) diagnostic.fixes.push_back(std::move(*fix));
    fixed.add(std::move(diagnostic));
  }
  compilation.diags = std::move(fixed);
}

}  // namespace pravo::driver
