// `pravoc affected`.
#pragma once

#include "tools/driver/affected/affected.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

void add_affected_command(CLI::App& app, Session& session);

// For any command that takes `DIR/...`, which is `./...` by default. `since` may be empty.
affected::RootQuery root_query(std::vector<std::string> arguments, const std::string& since,
                               std::vector<std::string> only = {});

}  // namespace pravo::cli
