// What the `lifecycle` blocks of `pravoc.hcl` keep out of a plan. Terraform does not read them, and would plan it.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

std::vector<HiddenDifference> find_hidden_differences(const PlanParts& parts, NodeIndex block,
                                                      const SchemaBlock& schema, const Value& before,
                                                      const Value& config);

}  // namespace pravo::runtime
