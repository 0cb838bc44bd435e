// `-environment=NAME`.
#pragma once

#include <string>

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// To each command of `app` that opens a state or selects roots.
void add_environment_options(CLI::App& app);
// For a command that opens no state. PRAVO_ENVIRONMENT is no default of it, so that it cannot hide findings.
void add_environment_filter(CLI::App& command, std::string& name);
// An empty name selects none.
void set_environment_option(const std::string& name);

}  // namespace pravo::cli
