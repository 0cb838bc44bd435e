// `pravoc apply DIR/...`, and `pravoc apply FILE` for a change set.
#pragma once

#include "tools/driver/preview/preview.h"
#include "tools/pravoc/run_options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Nothing after an error was reported.
std::optional<driver::Preview> open_change_set(std::string_view text, const std::string& path, Session& session);
bool run_deployment(const RunOptions& options, Session& session);

}  // namespace pravo::cli
