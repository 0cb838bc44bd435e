// The deferred objects that a round of a staged apply may destroy, although only a later round plans them.
#pragma once

#include <vector>

#include "runtime/exec/plan/staging/round.h"
#include "runtime/plan/plan.h"
#include "runtime/state/registry_schemas.h"

namespace pravo::runtime {

// A replacement with unchanged values for each deferred object that a later round will be told to replace, or whose
// dependency this round destroys first. An API may delete it with that dependency, and then no plan shows its destroy.
std::vector<InstanceChange> endangered_objects(const Plan& plan, RegistrySchemas& schemas);

// Whether a protected object can follow shows only in a later round, when its dependency is gone.
void refuse_replacements_under_protected(const Round& round, Diagnostics& diags);

}  // namespace pravo::runtime
