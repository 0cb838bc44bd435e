// The `http` backend (docs/reference/backends/http.md).
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote::http {

Outcome<std::shared_ptr<Backend>> configure(const Settings& settings);

}  // namespace pravo::remote::http
