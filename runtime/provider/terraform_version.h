// The Terraform version that pravoc reports to providers and in the files that it writes.
#pragma once

#include "ir/base/reported_versions.h"

namespace pravo::runtime {

using pravo::kTerraformVersion;

}  // namespace pravo::runtime
