// Numbers as they come back from a provider, a saved plan or a state.
#pragma once

#include "ir/value/value.h"

namespace pravo::runtime {

// The value with each whole number replaced by one that survives being stored. `pow(2, 64)` has the precision of a
// double, and its shortest text reads back as a different integer, so it would differ in every plan. As in the provider
// protocol, a 64-bit integer is exact, a larger one is what its text says, and zero has no sign.
// Terraform calls its built-in provider without that protocol, so `terraform_data` keeps the sign.
Value with_stored_numbers(const Value& value, bool keeps_negative_zero = false);

// Terraform's plan keeps a fraction that fits a double as one, so an output has its shortest text.
Value with_planned_fractions(const Value& value);

}  // namespace pravo::runtime
