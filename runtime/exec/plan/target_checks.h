// What `-target` and `-exclude` name has to be there: with a typo in an address, a run would change what was to be left
// alone.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/state/apply_moves.h"

namespace pravo::runtime {

// By names alone, before anything is read. False after an error.
bool check_named_blocks(const PlanParts& with, const MoveRecord& moved);
// By keys, once the instances are known: those of the state, and those that the configuration has now.
void check_named_instances(const PlanParts& with, const MoveRecord& moved);
// Reports an unknown configuration that the apply could not complete, since the targets leave out an instance that it
// reads. With `possibly`, also if it is not certain which instance that is.
bool lacks_instance(const PlanParts& with, TaskId id, const Value& config, bool possibly);

}  // namespace pravo::runtime
