// The last lines of the summary of `pravoc check`, which say what was not checked.
#pragma once

#include <string>

#include "tools/driver/check/check_run.h"

namespace pravo::cli {

// Empty if everything was checked.
std::string check_limits_text(const driver::CheckResult& result);

}  // namespace pravo::cli
