// `terraform_remote_state` drops marks, so its readers, and their readers, may have unmarked copies of sensitive
// outputs.
#pragma once

#include <span>

#include "ir/diagnostics/diagnostics.h"
#include "ir/value/value.h"
#include "tools/driver/review/review.h"

namespace pravo::driver {

// These redact `secrets` in messages, and show each instance key that contains one as `["..."]`.
void redact_upstream_secrets(Review& review, std::span<const Str> secrets);
Diagnostics redact_upstream_secrets(const Diagnostics& diags, std::span<const Str> secrets);

}  // namespace pravo::driver
