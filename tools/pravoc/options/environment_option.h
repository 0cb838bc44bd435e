// `-environment=NAME`.
#pragma once

#include <string>

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// To each command of `app` that opens a state or selects roots.
void add_environment_options(CLI::App& app);
// An empty name selects none.
void set_environment_option(const std::string& name);

}  // namespace pravo::cli
