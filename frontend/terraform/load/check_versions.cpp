// `required_version` of the modules against the version of the language.
#include "frontend/terraform/load/checks.h"
#include "frontend/terraform/load/version.h"
#include "ir/diagnostics/load.h"

#include <algorithm>

#include <fmt/format.h>

namespace pravo::load {

namespace {

// Modules of one author tend to require the same, and one answer is enough for all of them.
constexpr size_t kMostNotes = 5;
constexpr int kLastPatch = 30;

using Requirement = std::pair<std::string, SourceRange>;

// The first pravoc reported 1.11. What later releases add, OpenTofu's 1.11 and 1.12 too, either works or is an error.
constexpr int kOldestSeries = 11;
constexpr int kNewestSeries = 16;

// Whether the language satisfies it. Reports a prerelease, which nothing can be said about.
bool is_met(const Requirement& requirement, Diagnostics& diags) {
  auto constraints = parse_version_constraints(requirement.first);
  if (!constraints) return true;
  if (std::ranges::any_of(*constraints, [](const VersionConstraint& c) { return !c.version.prerelease.empty(); })) {
    diags.emit(requirement.second, diag::PrereleaseConstraint, requirement.first);
    return true;
  }
  auto accepts = [&](std::string_view version) { return is_acceptable(*parse_version(version), *constraints); };
  if (accepts(kLanguageVersion)) return true;
  for (int series = kOldestSeries; series <= kNewestSeries; ++series)
    for (int patch = 0; patch <= kLastPatch; ++patch)
      if (accepts(fmt::format("1.{}.{}", series, patch))) return true;
  return false;
}

bool allows(const Requirement& requirement, std::string_view release) {
  return is_acceptable(*parse_version(release), *parse_version_constraints(requirement.first));
}

// The first release of the newest series that all of them allow; empty if there is none.
std::string pinned_release(const std::vector<const Requirement*>& pins) {
  for (uint64_t minor = parse_version(kLanguageVersion)->segments[1] + 1; minor-- > 0;)
    for (int patch = 0; patch <= kLastPatch; ++patch) {
      std::string release = fmt::format("1.{}.{}", minor, patch);
      if (!can_accept_release(*parse_version(release))) continue;
      if (std::ranges::all_of(pins, [&](const Requirement* pin) { return allows(*pin, release); })) return release;
    }
  return {};
}

}  // namespace

void check_required_versions(const std::vector<const Module*>& modules, std::string_view accepted, Diagnostics& diags) {
  std::vector<const Requirement*> unmet;
  for (const Module* module : modules)
    for (const Requirement& requirement : module->required_versions)
      if (!is_met(requirement, diags)) unmet.push_back(&requirement);
  const std::vector<const Requirement*> pins = unmet;
  if (!accepted.empty()) std::erase_if(unmet, [&](const Requirement* pin) { return allows(*pin, accepted); });
  if (unmet.empty()) return;
  const auto& [first, range] = *unmet[0];
  auto report = diags.emit(range, diag::UnsupportedVersion, first, kLanguageVersion);
  if (const std::string release = pinned_release(pins); !release.empty())
    report.help(fmt::format(
        "to keep the pin and use pravoc, set `accept_version = \"{0}\"` in `pravoc.hcl`, or PRAVO_ACCEPT_VERSION={0}",
        release));
  for (size_t i = 1; i < unmet.size() && i <= kMostNotes; ++i)
    report.note(unmet[i]->second, fmt::format("`{}` is required here", unmet[i]->first));
  if (unmet.size() > kMostNotes + 1)
    report.note({}, fmt::format("{} more modules have constraints that this version does not satisfy",
                                unmet.size() - kMostNotes - 1));
}

}  // namespace pravo::load
