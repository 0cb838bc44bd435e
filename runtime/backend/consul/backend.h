// The `consul` backend (docs/reference/backends/consul.md).
#pragma once

#include <expected>

#include "runtime/backend/remote/client.h"

namespace pravo::remote::consul {

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings);

}  // namespace pravo::remote::consul
