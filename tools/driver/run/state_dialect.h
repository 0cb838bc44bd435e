// What a state says about the program that wrote it.
#pragma once

#include <string>

#include "ir/base/dialect.h"
#include "runtime/run.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Adds to `choice` the doubt that the state raises. In OpenTofu's dialect, it also moves the state's providers to
// OpenTofu's registry, as OpenTofu does. `named` are the providers of the configuration, which stay as they are.
void reconcile_state(DialectChoice& choice, runtime::State& state, const runtime::ProviderAddresses& named);

// A provider of OpenTofu's registry in the state, for which `named` has that of Terraform's. Empty if there is none.
std::string displaced_opentofu_provider(const runtime::State& state, const runtime::ProviderAddresses& named);

// Whether nothing in the directory chooses a dialect, and OpenTofu has resolved the providers of the state.
bool only_state_shows_opentofu(const Compilation& compilation, const runtime::State& state);

}  // namespace pravo::driver
