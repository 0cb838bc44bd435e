// Writes the CUE packages that `init` generates for a specification.
#pragma once

#include <string>
#include <vector>

#include "ir/schema/schema.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Writes pravo.dev/pravo and the package of each imported provider whose schema is known into the module that contains
// the working directory, which becomes a module if there is none. Returns the files that had to change.
std::vector<std::string> write_cue_packages(const Compilation& compilation, SchemaSource& schemas, Diagnostics& diags);

}  // namespace pravo::driver
