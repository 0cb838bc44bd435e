// What the environment says of the CI job that runs this command.
#pragma once

#include <string>

#include "ir/base/environment.h"

namespace pravo::driver {

// The address of its page, without credentials; empty outside CI.
std::string ci_job(const Environment& environment);
// The login of the user who has started it; empty if that is not known.
std::string ci_actor(const Environment& environment);

}  // namespace pravo::driver
