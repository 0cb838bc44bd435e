// The settings of a provider that are part of an import id or an identity, such as Azure's subscription.
#pragma once

#include <span>
#include <string>

#include "runtime/exec/core/run_context.h"

namespace pravo::preflight {

// An object with those of `names` that can be told: from `config`, else from the provider's environment variables, else
// from the identities of its objects in `state`.
Value provider_settings(std::span<const std::string> names, const runtime::InstanceChange& change, const Value& config,
                        const Environment& environment, const runtime::State& state);

}  // namespace pravo::preflight
