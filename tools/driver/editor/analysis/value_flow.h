// Which symbols can observe which. A reference to a resource usually reads an attribute that the provider computes, and
// then depends on nothing that the resource's body says.
#pragma once

#include <llvm/ADT/DenseSet.h>
#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/editor/analysis/symbol_graph.h"

namespace pravo::driver::incremental {

using SymbolSet = llvm::DenseSet<Symbol*>;

// Whether a use may read a value that the declaration of `target` writes.
bool reads_value(const Use& use, const Symbol& target);

// `terraform_data` is the one resource whose attributes have the types of its arguments.
bool echoes_types(const Symbol& symbol);

// The output that a use of a call selects; null if it may read all of them.
Symbol* selected_output(const Use& use, const Symbol& call);

// The variable that an argument sets; null if there is none.
Symbol* variable_of_argument(const Symbol& argument);
Symbol& call_of_argument(const Symbol& argument);
// The arguments that set a variable.
void for_each_argument(const Symbol& variable, llvm::function_ref<void(Symbol&)> visit);

// The declared symbols whose values `symbol` may read, also across calls.
void for_each_source(const Symbol& symbol, llvm::function_ref<void(Symbol&)> visit);
// The reverse. Every attribute of a secret's origin counts as its value.
void for_each_reader(const Symbol& symbol, llvm::function_ref<void(const SymbolUser&)> visit);

// The origins of secrets and all that they may reach.
SymbolSet secret_flow(const SymbolGraph& graph);
// All that provider configurations may be computed from.
SymbolSet provider_inputs(SymbolGraph& graph);

// Whether a reference cycle may pass through the symbol, in its module or through the calls of that module.
bool may_be_in_cycle(Symbol& symbol);

}  // namespace pravo::driver::incremental
