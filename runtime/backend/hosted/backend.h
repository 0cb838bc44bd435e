// The settings of the `cloud` block and the `remote` backend.
#pragma once

#include <expected>

#include "runtime/backend/remote/client.h"

namespace pravo::remote {

std::expected<std::shared_ptr<Backend>, Failure> configure_cloud(const Settings& settings);
std::expected<std::shared_ptr<Backend>, Failure> configure_remote(const Settings& settings);

}  // namespace pravo::remote
