// -timings and -timings-out.
#pragma once

#include <functional>

#include "tools/pravoc/run_options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Calls `run`, and reports its timings also if it fails. Returns whether it succeeded.
bool run_with_timings(const RunOptions& options, Session& session, const std::function<bool()>& run);

}  // namespace pravo::cli
