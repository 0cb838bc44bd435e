// The settings of the `cloud` block and the `remote` backend.
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote {

Outcome<std::shared_ptr<Backend>> configure_cloud(const Settings& settings);
Outcome<std::shared_ptr<Backend>> configure_remote(const Settings& settings);

}  // namespace pravo::remote
