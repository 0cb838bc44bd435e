// The code of the providers that are part of this program.
#pragma once

#include <memory>

#include "runtime/builtin/sdk/definition.h"
#include "runtime/provider/own_providers.h"

namespace pravo::builtin {

sdk::Definition definition_of(const OwnProvider& own);

inline std::unique_ptr<provider::Provider> make_own_provider(const OwnProvider& own,
                                                             const Environment& environment = {}) {
  return sdk::make_provider(definition_of(own), environment);
}

}  // namespace pravo::builtin
