// Finds the names in test files that `pravoc test` would refuse, without running anything.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Of a loaded Terraform configuration that still has its syntax. All findings are `invalid-test-reference` warnings.
// They depend on declarations alone, so the editor need not renew them after another edit.
void check_test_names(Compilation& compilation, SchemaSource* schemas);

}  // namespace pravo::driver
