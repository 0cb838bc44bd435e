// Evaluates the instances of a root with each set of values, and reports each failure once.
#pragma once

#include "ir/program/preflight_rules.h"
#include "tools/driver/check/check_root.h"

namespace pravo::driver {

// The interpreter requires a program without one.
bool has_reference_cycle(const Diagnostics& diags);

// For `-providers`, before the root is compiled: makes its installed providers and their schemas available.
void add_installed_providers(CheckedRoot& root);

// `compilation` is one of the root's, and has a program.
void check_with_values(CheckedRoot& root, Compilation& compilation, const RootOptions& options,
                       const PreflightSettings& rules);

}  // namespace pravo::driver
