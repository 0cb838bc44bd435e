// The `s3` backend (docs/reference/backends/s3.md).
#pragma once

#include <expected>

#include "runtime/backend/remote/client.h"

namespace pravo::remote::s3 {

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings);

}  // namespace pravo::remote::s3
