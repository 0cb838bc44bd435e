// Finds the argument or the variable that gets the value at the cursor.
#pragma once

#include <cstdint>

#include "tools/driver/editor/terraform/resolver.h"
#include "tools/driver/editor/value_choices.h"

namespace pravo::driver::editor::terraform {

// What may replace the plain string or the single name at `offset`. None inside any other expression.
ValueChoices choices_at(Resolver& resolver, const Document& document, uint32_t offset);

}  // namespace pravo::driver::editor::terraform
