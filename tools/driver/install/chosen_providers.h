// Whether a configuration can run with the providers that `init` has chosen for it.
#pragma once

#include "runtime/provider/provider.h"
#include "tools/driver/install/builtin_providers.h"

namespace pravo::driver {

// Adds an error to the compilation for each provider that its modules need and that is not there, and with `versions`
// for each that is of another version than they ask for: the lock file may be older than the configuration. To be
// called before a provider is started. `providers` are those of this run. Says which of them are built in.
void check_chosen_providers(Compilation& compilation, provider::Registry& providers, const Notice& notice,
                            bool versions = true);

}  // namespace pravo::driver
