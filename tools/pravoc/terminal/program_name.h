// The name that the program was called by. Through a link named `terraform` or `tofu`, it prints the version line and
// the headings that tools search for (docs/reference/automation.md).
#pragma once

#include <string_view>

#include "ir/base/dialect.h"

namespace pravo::cli {

// `path` is argv[0]. Call it before any thread starts.
void set_program_name(std::string_view path);

// The product that the program stands in for; `NotChosen` under any other name.
Dialect stands_in_for();

}  // namespace pravo::cli
