// The client of each kind of backend.
#pragma once

#include <memory>

#include "runtime/backend/kinds/kinds.h"
#include "runtime/backend/remote/client.h"

namespace pravo::remote {

// Checks the settings, first with conform_settings(). It makes no request, runs no program and loads no library.
Outcome<std::shared_ptr<Backend>> configure_backend(const BackendKind& kind, const Value& given,
                                                    const Environment& environment);

}  // namespace pravo::remote
