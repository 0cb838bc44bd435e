// The arguments of a `backend` block that use variables, local values or functions.
#pragma once

#include <optional>

#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/load/static_scope.h"

namespace pravo::load {

// Fills in `computed` and `faults` of the root's backend. A variable without a value is not reported, since only a
// command that opens the state needs it.
void compute_backend(StaticContext& context);

// The value of an argument of the block, computed or constant. Nothing after a diagnostic.
std::optional<Value> backend_argument(const Backend& backend, const Attribute& attribute, const SourceManager& sources,
                                      Diagnostics& diags, Quote quote = Quote::Yes);

}  // namespace pravo::load
