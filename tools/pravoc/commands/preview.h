// `pravoc plan DIR/...`
#pragma once

#include "tools/pravoc/options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

bool run_preview(const RunOptions& options, Session& session);

}  // namespace pravo::cli
