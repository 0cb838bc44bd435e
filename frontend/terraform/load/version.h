// The version of the language; what version numbers are is said in ir/base/version.h.
#pragma once

#include <string_view>

#include "ir/base/reported_versions.h"
#include "ir/base/version.h"

namespace pravo::load {

// The language that pravo reads is that of this Terraform; `required_version` is judged by it.
inline constexpr std::string_view kLanguageVersion = kTerraformVersion;

}  // namespace pravo::load
