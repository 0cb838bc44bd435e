#pragma once

#include "tools/pravoc/run_options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Shows the unconfirmed creates, and takes decisions from the options or at a prompt.
bool run_recover(const RunOptions& options, Session& session);

}  // namespace pravo::cli
