// What `terraform_remote_state` and `#RemoteOutputs` would read after the apply of another root.
#pragma once

#include <optional>

#include "ir/program/program.h"
#include "runtime/builtin/terraform/other_states.h"
#include "runtime/exec/core/upstream_roots.h"

namespace pravo::runtime {

// It may make requests. Nothing if the read of the state fails for another reason than its absence.
std::optional<StateIdentity> identify_state(builtin::OtherStates& states, const Value& arguments);
// The object of the data source; nothing if it cannot read such a root.
std::optional<Value> read_planned_outputs(const PlannedRoot& root, const Value& arguments, bool of_specification);
// An unknown output may turn out null, and then it is absent. So all outputs are unknown to a module that asks
// which ones exist.
Value with_uncertain_names(const Value& object, const Program& program, const ModuleBody& body, InstId data);

}  // namespace pravo::runtime
