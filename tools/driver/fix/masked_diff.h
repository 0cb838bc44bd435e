// The preview of `check -diff`, which ends up in the logs of CI.
#pragma once

#include <string>

#include "tools/driver/fix/fix_plan.h"

namespace pravo::driver {

// A unified diff with `...` for each literal that is a secret, or looks like one.
std::string masked_diff(const FixedFile& file);

}  // namespace pravo::driver
