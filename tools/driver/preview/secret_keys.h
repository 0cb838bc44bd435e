// `terraform_remote_state` drops marks, so the state of a reader may have a sensitive output in an instance key.
#pragma once

#include <span>

#include "ir/value/value.h"
#include "tools/driver/review/review.h"

namespace pravo::driver {

// Shows each instance key that contains one of `secrets` as `["..."]`.
void redact_secret_keys(Review& review, std::span<const Str> secrets);

}  // namespace pravo::driver
