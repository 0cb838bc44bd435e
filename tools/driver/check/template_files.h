// A file of a template engine, such as Jinja, may have the name of a configuration file.
#pragma once

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// If a syntax error of a file is on a line with `{{` or `{%`, leaves only that finding of the file, with advice.
void merge_errors_of_templates(Compilation& c);

}  // namespace pravo::driver
