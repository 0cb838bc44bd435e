// The environments that exist for a pattern such as `pr-*`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

// Of the backend of the root in the working directory of `root`. Nothing if it does not list them.
std::optional<std::vector<std::string>> workspaces_of(const Environment& root);

// Those with the pattern of `sample`, which is among RootDescription::samples of the root in `directory`. Nothing
// unless they are workspaces of one backend, and that lists them.
std::optional<std::vector<std::string>> environments_like(const RootEnvironment& sample, const std::string& directory,
                                                          const Environment& process);

}  // namespace pravo::driver
