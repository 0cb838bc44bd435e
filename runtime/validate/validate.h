// What `validate` does beyond `check`: it asks providers whether they accept what is written, with values as far as
// they are known whatever variables, instances, modules and other resources come to.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/interp/evaluated_instance.h"
#include "runtime/provider/provider.h"
#include "runtime/validate/validate_sinks.h"

namespace pravo::runtime {

// Providers are started and asked, several questions at a time, but not configured: nothing is read, opened or changed.
// `files` reads what functions name; what it refuses is taken to be unknown. What `diags` hold already is not said
// again. False: it was interrupted.
bool validate(const RunContext& context, provider::Registry& providers, EvalHost& files, Diagnostics& diags);

// The same for a program that was lowered with LowerOptions::for_any_input and has not been through the passes. It also
// reports the types and marks that `terraform validate` rejects.
bool validate_unchecked(const RunContext& context, provider::Registry& providers, EvalHost& files, Diagnostics& diags);

// The part of that which needs no provider and no file. `schemas` may be null.
void validate_unchecked_offline(const Program& program, SchemaSource* schemas, Diagnostics& diags);

// Asks in the same way about configurations that are evaluated already.
bool validate_instances(const RunContext& context, provider::Registry& providers,
                        std::span<const EvaluatedInstance> instances, Diagnostics& diags);

struct FailureSearch {
  bool only_provisioners = false;
  ProvisionerFilter provisioners{};
};

// The errors of that evaluation, without asking a provider.
Diagnostics find_certain_failures(const RunContext& context, provider::Registry& providers, EvalHost& files,
                                  const FailureSearch& search);

}  // namespace pravo::runtime
