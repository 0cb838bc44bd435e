// What a state says about the program that wrote it.
#pragma once

#include "ir/base/dialect.h"
#include "runtime/run.h"

namespace pravo::driver {

// Adds to `choice` the doubt that the state raises. In OpenTofu's dialect, it also moves the state's providers to
// OpenTofu's registry, as OpenTofu does. `named` are the providers of the configuration, which stay as they are.
void reconcile_state(DialectChoice& choice, runtime::State& state, const runtime::ProviderAddresses& named);

}  // namespace pravo::driver
