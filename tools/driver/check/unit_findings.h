// What `check` reports in the files of a Terragrunt unit (docs/guide/terragrunt.md).
#pragma once

#include "tools/driver/check/check_root.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::driver {

// Terragrunt passes every input, and Terraform ignores those that are no variable. `others` have a value from
// elsewhere.
void report_undeclared_inputs(Compilation& module, const RootEnvironment& environment,
                              const repository::TerragruntUnit& unit, const frontend::Inputs& others,
                              Diagnostics& diags);

// For a module that nobody has asked to check: leaves only what its given units cause, located in their files.
void keep_findings_of_units(Compilation& module);

// A compilation that has only the diagnostics about a unit's dependencies and their mocks. Null if there are none.
std::unique_ptr<CheckedRoot> check_dependencies(const std::string& unit, const Environment& environment);

}  // namespace pravo::driver
