// Ranks findings for reports.
#pragma once

#include <cstdint>

#include "tools/driver/check/finding.h"

namespace pravo::driver {

// Most important first.
enum class Importance : uint8_t {
  Error,
  Failure,  // a warning about code that fails in some run
  Mistake,  // it runs, but not as its author meant
  SecretWithFix,
  Secret,
  Other,
  SecretWithoutRemedy,
  Bulk,
};

Importance importance(const Finding& finding);

bool is_unused_declaration(DiagnosticKind kind);
// Unused declarations and uninstalled modules, of which a large repository has thousands.
bool is_bulk_warning(DiagnosticKind kind);

}  // namespace pravo::driver
