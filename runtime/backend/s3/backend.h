// The `s3` backend (docs/reference/backends/s3.md).
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote::s3 {

Outcome<std::shared_ptr<Backend>> configure(const Settings& settings);

}  // namespace pravo::remote::s3
