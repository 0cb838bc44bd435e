// Attributes of an object that the conversion to a variable's type drops without an error, such as a misspelt optional
// one.
#pragma once

#include "frontend/terraform/load/config.h"

namespace pravo::load {

// Looks at defaults and module arguments, except in installed modules. An object that is not written out in place may
// have more attributes on purpose, so only likely misspellings are reported there.
void check_surplus_attributes(const Configuration& configuration, const SourceManager& sources, const Names& names,
                              Diagnostics& diags);

// The likely misspellings in a value of a variable file.
void check_misspelt_attributes(Expr value, const Variable& variable, const SourceManager& sources, const Names& names,
                               Diagnostics& diags);

}  // namespace pravo::load
