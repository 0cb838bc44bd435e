// The `consul` backend (docs/reference/backends/consul.md).
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote::consul {

Outcome<std::shared_ptr<Backend>> configure(const Settings& settings);

}  // namespace pravo::remote::consul
