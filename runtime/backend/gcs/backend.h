// The `gcs` backend (docs/reference/backends/gcs.md).
#pragma once

#include <expected>

#include "runtime/backend/remote/client.h"

namespace pravo::remote::gcs {

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings);

class Bucket;

// The bucket, endpoint and credentials that the backend's settings and the environment name. It makes no request.
std::expected<std::shared_ptr<Bucket>, Failure> open_bucket(const Settings& settings, const std::string& scope);

}  // namespace pravo::remote::gcs
