// `pravoc plan DIR/...`
#pragma once

#include "tools/driver/preview/root_runs.h"
#include "tools/pravoc/options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// It prints the diagnostics of each root.
driver::PreviewHost preview_host(Session& session);

bool run_preview(const RunOptions& options, Session& session);

}  // namespace pravo::cli
