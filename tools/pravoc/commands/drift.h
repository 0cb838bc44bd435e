// `pravoc drift [DIR/...]`.
#pragma once

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

void add_drift_command(CLI::App& app, Session& session);

}  // namespace pravo::cli
