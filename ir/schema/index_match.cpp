#include "ir/schema/index_match.h"

#include <algorithm>

#include "ir/base/newest_version.h"

namespace pravo {

namespace {

Version version_of_index(const IndexedNames& names) { return parse_version(names.version()).value_or(Version()); }

// Without a lock file, `init` takes the newest release that exists and that the constraints allow.
Version version_by_constraints(const std::vector<VersionConstraint>& constraints, uint64_t current_major) {
  for (const VersionConstraint& constraint : constraints)
    if (constraint.op != VersionConstraint::Op::Less && constraint.op != VersionConstraint::Op::LessEqual)
      current_major = std::max(current_major, version_segment(constraint.version, 0));
  const Version last{{current_major, kLastOfSeries, 0}, "", ""};
  const Version allowed = newest_allowed(constraints);
  return compare_versions(allowed, last) < 0 ? allowed : last;
}

}  // namespace

std::optional<IndexMatch> match_index(std::string_view address, const ReleaseChoice& choice) {
  const std::vector<IndexedNames> releases = IndexedNames::releases_of(address);
  if (releases.empty()) return std::nullopt;
  // A lock that the constraints reject has to be renewed before the next run.
  const bool is_locked = choice.locked && is_acceptable(*choice.locked, choice.constraints);
  const Version used =
      is_locked ? *choice.locked : version_by_constraints(choice.constraints, releases.front().current_major());
  const uint64_t major = version_segment(used, 0);
  if (!is_locked && !choice.constraints.empty() &&
      !is_acceptable(newest_allowed(choice.constraints), choice.constraints))
    return std::nullopt;
  const auto nearest = std::find_if(releases.begin(), releases.end() - 1, [&](const IndexedNames& names) {
    return version_segment(version_of_index(names), 0) <= major;
  });
  const Version indexed = version_of_index(*nearest);
  const uint64_t indexed_major = version_segment(indexed, 0);
  if (major > indexed_major + 1) return std::nullopt;
  // google-beta is used for the names that google lacks.
  const bool is_superset = !address.ends_with(nearest->provider_name());
  IndexMatch match{.names = *nearest,
                   .major = major,
                   .is_proof = !is_superset && major == indexed_major &&
                               (nearest->ends_major() || compare_versions(used, indexed) <= 0),
                   .is_earlier = major < indexed_major,
                   .is_distant = is_superset || major + 1 < indexed_major};
  for (auto other = releases.begin(); other != releases.end(); ++other) {
    if (other == nearest) continue;
    // Providers also remove names within a major version, as azurerm does with retired services.
    const bool is_just_before = other == nearest + 1 && compare_versions(used, indexed) < 0;
    const bool is_allowed = !is_locked && is_acceptable(version_of_index(*other), choice.constraints);
    match.others.push_back({*other, other < nearest, is_just_before || is_allowed});
  }
  return match;
}

}  // namespace pravo
