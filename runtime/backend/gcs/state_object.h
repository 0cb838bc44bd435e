// The state of one workspace in a bucket, and the object beside it that is its lock.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "runtime/backend/gcs/bucket.h"
#include "runtime/backend/kinds/state_names.h"

namespace pravo::remote::gcs {

// `stem` is the name of both objects without the suffix.
std::unique_ptr<Client> open_state_object(Bucket& bucket, const std::string& stem, Keys keys);

}  // namespace pravo::remote::gcs
