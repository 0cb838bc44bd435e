// The fixes of diagnostics, and which of them a tool may apply without asking.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "tools/driver/migration/options.h"

namespace pravo::driver {

struct Compilation;
struct Finding;
struct FindingEdit;

enum class FixSafety : uint8_t {
  Safe,        // changes no plan and breaks no caller: `check -fix` applies it, and an editor may on save
  ById,        // has consequences: only `check -fix=ID` applies it, and an editor shows the caveat
  Suggestion,  // a guess, such as a similar name: only a person applies it
};

FixSafety fix_safety(DiagnosticKind kind);
// For programs: `safe`, `unsafe` or `suggestion`.
std::string_view fix_safety_name(DiagnosticKind kind);

// What all edits of a finding do together.
std::string fix_description(const Finding& finding);

// What an edit does. Further lines of its description are caveats.
std::string_view fix_summary(const FindingEdit& edit);

// One sentence for each consequence of a `ById` fix; none for other kinds. They point into the finding.
std::vector<std::string_view> fix_caveats(const Finding& finding);

// Whether the fix that a diagnostic was reported with would delete a comment. Such a fix is not offered.
bool fix_deletes_comment(const SourceManager& sources, const Diagnostic& diagnostic);

enum class FixDetail : uint8_t {
  None,        // only the fixes that cost nothing, which the diagnostics have anyway
  Migrations,  // also those of `secret-in-state`, which a report ranks by them
  Edits,
  Explained,  // a finding that gets no fix has the reason in `fix_obstacle`
};

// Adds the fixes that need both the syntax and the analysis to the diagnostics of a finished compilation. Call it
// after suppression. It does not need `keep_syntax`. The edits of one diagnostic can span files, and several
// diagnostics can carry the same edits.
void attach_fixes(Compilation& compilation, FixDetail detail, MigrationOptions options);

}  // namespace pravo::driver
