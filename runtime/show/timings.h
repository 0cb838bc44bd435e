// Where a run spent its time.
#pragma once

#include <string>

#include "runtime/support/activity.h"

namespace pravo::runtime {

// The slowest objects and the critical path of each phase, and the time of each provider and host.
std::string format_timings(const Timeline& timeline);
// In the Trace Event Format, which Perfetto opens.
std::string format_trace(const Timeline& timeline);

}  // namespace pravo::runtime
