// `pravoc discover`.
#pragma once

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

void add_discover_command(CLI::App& app, Session& session);

}  // namespace pravo::cli
