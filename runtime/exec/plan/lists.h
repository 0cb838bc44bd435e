// Runs the instances of `list` blocks.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

Step<> run_list(const PlanParts& with, TaskId id, const ResourceInfo& info, const Schema& type);

}  // namespace pravo::runtime
