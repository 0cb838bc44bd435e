// The release that `init` would choose by constraints alone, without asking a registry.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "ir/base/version.h"

namespace pravo {

// As a segment, it stands for the last release of a series.
inline constexpr uint64_t kLastOfSeries = 99999;

// 0 for one that is not written.
inline uint64_t version_segment(const Version& version, size_t i) {
  return i < version.segments.size() ? version.segments[i] : 0;
}

// It is at or just below a bound, or at the end of that bound's series. 0.0.0 if the constraints contradict each other.
Version newest_allowed(std::span<const VersionConstraint> constraints);

}  // namespace pravo
