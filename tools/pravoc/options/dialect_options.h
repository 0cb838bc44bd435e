// The options that affect how a configuration is loaded: its dialect, and the values for static evaluation.
#pragma once

#include "ir/base/dialect.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Adds the global option -dialect. It and `called_as` reach the driver through the environment.
void add_dialect_option(CLI::App& app, Dialect called_as);
// As if -dialect had been given.
void set_dialect_option(Dialect dialect);

// Adds -var and -var-file to the commands that load a configuration without running it. They fill `session.variables`.
void add_static_variable_options(CLI::App& app, Session& session);

}  // namespace pravo::cli
