// The version of the language; what version numbers are is said in ir/base/version.h.
#pragma once

#include <string_view>

#include "ir/base/reported_versions.h"
#include "ir/base/version.h"

namespace pravo::load {

// The language that pravo reads is that of this Terraform; `required_version` is judged by it.
inline constexpr std::string_view kLanguageVersion = kTerraformVersion;

// Whether `accept_version` may name a release. Some before 1.5.7 cannot read the check results in a newer state.
inline bool can_accept_release(const Version& release) {
  return release.prerelease.empty() && compare_versions(release, *parse_version("1.5.7")) >= 0 &&
         compare_versions(release, *parse_version(kLanguageVersion)) <= 0;
}

}  // namespace pravo::load
