// The advice of diagnostics that both languages share, in the terms of a specification.
#pragma once

#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

// Replaces help that recommends Terraform's syntax or options.
void use_specification_help(Diagnostics& diags);

}  // namespace pravo::driver
