// Which providers a configuration needs, and who says so.
#pragma once

#include <vector>

#include "runtime/install/installer.h"
#include "runtime/install/settings.h"
#include "runtime/run.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// The providers of all modules and of a state (which may be null), sorted by address; none that is built in,
// overridden for development or started by somebody else (TF_REATTACH_PROVIDERS). Reports versions that are asked of
// built-in ones.
std::vector<install::ProviderRequirement> provider_requirements(const Compilation& compilation,
                                                                const runtime::State* state,
                                                                const install::Settings& settings, Diagnostics& diags);

// The addresses of all providers that the configuration names, and of those of a state (which may be null): also those
// that are built in or come from elsewhere.
runtime::ProviderAddresses used_providers(const Compilation& compilation, const runtime::State* state);

}  // namespace pravo::driver
