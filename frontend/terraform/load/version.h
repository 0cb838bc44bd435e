// The version of the language; what version numbers are is said in ir/base/version.h.
#pragma once

#include <string_view>

#include "ir/base/reported_versions.h"
#include "ir/base/version.h"

namespace pravo::load {

// The language that pravo reads is that of this Terraform; `required_version` is judged by it.
inline constexpr std::string_view kLanguageVersion = kTerraformVersion;

// The minor versions of 1.x whose additions are known: each either works or is an error. A later one gets a warning.
struct KnownSeries {
  std::string_view product;
  uint64_t oldest;
  uint64_t newest;
};
inline constexpr KnownSeries kTerraformSeries{"Terraform", 11, 16};  // the first pravoc reported 1.11
inline constexpr KnownSeries kOpenTofuSeries{"OpenTofu", 6, 12};

// From this release on, OpenTofu takes `required_version` in a `.tf` file to be meant for Terraform.
inline constexpr std::string_view kOpenTofuWithoutTfPins = "1.12.0";

// Whether `accept_version` may name a release. Some before 1.5.7 cannot read the check results in a newer state.
inline bool can_accept_release(const Version& release) {
  return release.prerelease.empty() && compare_versions(release, *parse_version("1.5.7")) >= 0 &&
         release.segments.front() == 1;
}

}  // namespace pravo::load
