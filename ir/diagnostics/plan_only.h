// Which diagnostics only a plan cannot live with.
#pragma once

#include "ir/diagnostics/diagnostics.h"

namespace pravo {

// Whether a diagnostic is about a configuration that `validate` of Terraform takes and `plan` refuses: `check` and
// `validate` warn of it, for commands that plan it is an error.
bool is_refused_by_plan(DiagnosticKind kind);
bool is_refused_by_plan(std::string_view id);

}  // namespace pravo
