// The `gcs` backend (docs/reference/backends/gcs.md).
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote::gcs {

Outcome<std::shared_ptr<Backend>> configure(const Settings& settings);

class Bucket;

// The bucket, endpoint and credentials that the backend's settings and the environment name. It makes no request.
Outcome<std::shared_ptr<Bucket>> open_bucket(const Settings& settings, const std::string& scope);

}  // namespace pravo::remote::gcs
