// The client of each kind of backend.
#pragma once

#include <expected>
#include <memory>

#include "runtime/backend/kinds/kinds.h"
#include "runtime/backend/remote/client.h"

namespace pravo::remote {

// Checks the settings, first with conform_settings(). It makes no request, runs no program and loads no library.
std::expected<std::shared_ptr<Backend>, Failure> configure_backend(const BackendKind& kind, const Value& given,
                                                                   const Environment& environment);

}  // namespace pravo::remote
