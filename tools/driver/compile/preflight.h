// Loads the pre-flight rules of a compiled configuration (docs/reference/preflight.md).
#pragma once

#include <string>

#include "frontend/settings/plan_settings.h"
#include "ir/program/preflight_rules.h"
#include "runtime/state/state.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// The catalogue, and `pravoc.hcl` of the directory, which becomes a source of the compilation. Errors go to its
// diagnostics. The compilation must have a program and schemas, and outlive the result.
PreflightSettings load_preflight(Compilation& compilation, const std::string& directory);
// The same with the rules that only a run needs.
PreflightSettings load_preflight_for_run(Compilation& compilation, const std::string& directory);
// For a module that `pravoc test` applies: the rules about taken names, which only warn. `check` reports invalid ones.
PreflightSettings load_name_rules(Compilation& compilation, const Program& program);
// Adds the rules of the types that only the state has, which the plan destroys.
void add_rules_for_state(Compilation& compilation, const std::string& directory, const runtime::State& state,
                         PreflightSettings& loaded);

// What `check` can say without providers: invalid rules, and resources that claim one object. Returns the rules;
// null without a program.
std::shared_ptr<const PreflightSettings> check_preflight(Compilation& compilation, const std::string& directory);

// Adds the `lifecycle` blocks of the same file to the loaded configuration.
void load_lifecycle_settings(Compilation& compilation, const std::string& directory);
// The `plan` block of the same file.
settings::PlanSettings load_plan_settings(Compilation& compilation, const std::string& directory);

}  // namespace pravo::driver
