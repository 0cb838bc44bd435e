#include "ir/base/newest_version.h"

#include <utility>

namespace pravo {

Version newest_allowed(std::span<const VersionConstraint> constraints) {
  Version newest{{0, 0, 0}, "", ""};
  auto consider = [&](uint64_t major, uint64_t minor, uint64_t patch) {
    Version candidate{{major, minor, patch}, "", ""};
    if (compare_versions(newest, candidate) < 0 && is_acceptable(candidate, constraints)) newest = std::move(candidate);
  };
  consider(kLastOfSeries, 0, 0);
  for (const VersionConstraint& bound : constraints) {
    const uint64_t major = version_segment(bound.version, 0);
    const uint64_t minor = version_segment(bound.version, 1);
    const uint64_t patch = version_segment(bound.version, 2);
    consider(major, kLastOfSeries, 0);
    consider(major, minor, kLastOfSeries);
    consider(major, minor, patch);
    if (patch > 0) consider(major, minor, patch - 1);
    if (minor > 0) consider(major, minor - 1, kLastOfSeries);
    if (major > 0) consider(major - 1, kLastOfSeries, 0);
  }
  return newest;
}

}  // namespace pravo
