#pragma once

#include "tools/pravoc/options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Lists what exists. The state is read for the values that the lists refer to, and is not changed.
void run_query(const RunOptions& options, Session& session);

}  // namespace pravo::cli
