// The `pg` backend (docs/reference/backends/pg.md).
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote::pg {

Outcome<std::shared_ptr<Backend>> configure(const Settings& settings);

}  // namespace pravo::remote::pg
