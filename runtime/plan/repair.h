// Plans the repair of a kept object that went, or was reset, with a replaced one (docs/decisions/repairs.md).
#pragma once

#include "ir/program/program.h"
#include "runtime/plan/operations.h"

namespace pravo::runtime {

// The configuration for creating `planned` again. An argument under `ignore_changes` gets the value that it had.
Value config_for_restoring(const ResourceInfo& info, const SchemaBlock& schema, const InstanceChange& planned,
                           const Value& config);

// Whether the configuration of `input` still gives the planned change for the object as the plan saw it. A file may
// have changed since, or an object that it refers to may have come back with another id.
bool gives_planned_change(provider::Provider& provider, PlanInput input, const InstanceChange& planned);

}  // namespace pravo::runtime
