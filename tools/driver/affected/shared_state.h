#pragma once

#include <string>

#include "ir/base/environment.h"

namespace pravo::affected {

// A sentence if another root of its `pravoc.hcl` has the state of this root's selected environment, or else empty.
std::string find_shared_state(const Environment& environment);

}  // namespace pravo::affected
