// Warnings about changes that are planned as Terraform plans them, and not as the configuration reads.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

void warn_of_surprising_change(const PlanParts& parts, NodeIndex resource, const InstanceChange& change,
                               const Value& config);

// `planned` is the value of a data source that the apply reads.
void warn_of_nulls_in_sets(const PlanParts& parts, const Task& read, const SchemaBlock& schema, const Value& planned);

}  // namespace pravo::runtime
