// The sensitive outputs in the record of a `terraform_remote_state`. As in Terraform they have no marks, which would
// change what fails and what is updated, so InstanceObject::hidden names them.
#pragma once

#include <map>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "runtime/builtin/terraform/other_states.h"

namespace pravo::builtin {

// Null if the run has no provider that reads other states.
OtherStates* other_states_of(provider::Registry& providers);

// `object` is the result of the data source, and `state` is what it has read.
Value without_unread_secrets(const Value& object, const OtherState& state,
                             llvm::function_ref<bool(std::string_view)> is_read);
// For InstanceObject::hidden.
std::string record_of_sensitive_outputs(const Value& object, const OtherState& state);
// By name. Empty for an instance of another type.
std::map<std::string, Value> sensitive_outputs_in(const runtime::StateResource& resource,
                                                  const runtime::StateInstance& instance);

// Reads the other state for each such record that Terraform or an earlier release has written.
void look_up_sensitive_outputs(runtime::State& state, provider::Registry& providers);
// Whether a record does not tell which of its outputs are sensitive.
bool has_unclassified_outputs(const runtime::State& state);

}  // namespace pravo::builtin
