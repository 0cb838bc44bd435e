// The `pg` backend (docs/reference/backends/pg.md).
#pragma once

#include <expected>

#include "runtime/backend/remote/client.h"

namespace pravo::remote::pg {

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings);

}  // namespace pravo::remote::pg
