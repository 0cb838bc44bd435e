// The last lines of the summary of `pravoc check`, which say what was not checked.
#pragma once

#include <string>

#include "tools/driver/check/check_run.h"

namespace pravo::cli {

// Empty if everything was checked.
std::string check_limits_text(const driver::CheckResult& result);

// What the user of this program has to run for exact schemas.
std::string_view commands_for_schemas();

}  // namespace pravo::cli
