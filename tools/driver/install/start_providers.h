// The one way in which commands get providers, so that none inherits an ephemeral input (docs/reference/secrets.md).
#pragma once

#include <atomic>

#include "runtime/run.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// After load_sources(). It sets the environment and the dialect of `around`, and removes the ephemeral inputs from the
// compilation's environment, which other child processes get.
provider::Registry start_providers(Compilation& compilation, runtime::ProviderSurroundings around = {});

// For a command that loads no configuration, and needs only the schemas of the working directory's providers.
provider::Registry start_providers(const Environment& environment, const std::atomic<int>* stop);

}  // namespace pravo::driver
