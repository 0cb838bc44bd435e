// Makes one finding of the failures that have one cause, and moves it to the caller's argument
// (docs/reference/evaluation.md).
#pragma once

#include <vector>

#include "tools/driver/check/finding.h"

namespace pravo::driver {

// Whether such diagnostics have their message without its circumstances as their subject, and may have an argument.
bool has_cause(DiagnosticKind kind);

// Call it after suppressions and a baseline, which decide for each caller. With `names_roots`, a note names the
// roots of each such finding.
void merge_common_causes(std::vector<Finding>& findings, bool names_roots);

}  // namespace pravo::driver
