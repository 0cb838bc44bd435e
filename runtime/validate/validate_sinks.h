// The types and marks that `terraform validate` rejects where a value is used. It judges evaluated values, which are
// mostly unknown, so it finds less than the static checks do.
#pragma once

#include <optional>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"
#include "ir/schema/schema.h"

namespace pravo::runtime {

// Nothing if the evaluation fails, which it reports itself.
using SinkEvaluator = llvm::function_ref<std::optional<Value>(InstId)>;

// Everything but the configurations of providers, resources and provisioners.
void check_sinks(const Program& program, const ModuleBody& body, SinkEvaluator evaluate, Diagnostics& diags);

// The arguments of provisioners and their connections. An empty `filter` selects all.
using ProvisionerFilter = llvm::function_ref<bool(const ProvisionerInfo&)>;
void check_provisioners(const Program& program, const ModuleBody& body, ProvisionerFilter filter,
                        SinkEvaluator evaluate, Diagnostics& diags);

// Of the arguments of a configuration and its nested blocks, except `dynamic` ones.
void check_argument_types(const Program& program, const ModuleBody& body, InstId config, const SchemaBlock& schema,
                          SinkEvaluator evaluate, Diagnostics& diags);

// Reports ephemeral values outside of write-only arguments.
void check_stored_arguments(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                            const SchemaBlock& schema, const Value& config, Diagnostics& diags);

}  // namespace pravo::runtime
