// The `http` backend (docs/reference/backends/http.md).
#pragma once

#include <expected>

#include "runtime/backend/remote/client.h"

namespace pravo::remote::http {

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings);

}  // namespace pravo::remote::http
