// The fixes of diagnostics, and which of them a tool may apply without asking.
#pragma once

#include <cstdint>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

struct Compilation;

enum class FixSafety : uint8_t {
  Safe,        // changes no plan and breaks no caller: `check -fix` applies it, and an editor may on save
  ById,        // has consequences: only `check -fix=ID` applies it, and an editor shows the caveat
  Suggestion,  // a guess, such as a similar name: only a person applies it
};

FixSafety fix_safety(DiagnosticKind kind);

// One sentence on the consequences of a `ById` fix; empty for other kinds.
std::string_view fix_caveat(DiagnosticKind kind);

enum class FixDetail : uint8_t {
  None,  // only the fixes that cost nothing, which the diagnostics have anyway
  Edits,
  Explained,  // a finding that is left without its fix gets the reason as its last note, after kNotFixed
};

inline constexpr std::string_view kNotFixed = "not fixed: ";

// Adds the fixes that need both the syntax and the analysis to the diagnostics of a finished compilation. Call it
// after suppression. It does not need `keep_syntax`. The edits of one diagnostic can span files, and several
// diagnostics can carry the same edits.
void attach_fixes(Compilation& compilation, FixDetail detail);

}  // namespace pravo::driver
