// Decides for which classes of findings `check` fails (docs/reference/checking.md, "Classes").
#pragma once

#include <optional>

#include "tools/driver/check/check_run.h"

namespace pravo::driver {

// Fills in Finding::gate and CheckResult::gates. Without `option`, which is `-fail-on`, each root has the `fail_on` of
// its settings or else kDefaultGate, and a finding of several roots the strictest of theirs.
void set_gates(CheckResult& result, std::optional<FindingClass> option);

}  // namespace pravo::driver
