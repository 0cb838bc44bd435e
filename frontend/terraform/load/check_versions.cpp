// `required_version` of the modules against the version of the language.
#include "frontend/terraform/load/checks.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/version.h"
#include "ir/diagnostics/dialect.h"
#include "ir/diagnostics/load.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

namespace pravo::load {

namespace {

// Modules of one author tend to require the same, and one answer is enough for all of them.
constexpr size_t kMostNotes = 5;
constexpr int kLastPatch = 30;

using Requirement = std::pair<std::string, SourceRange>;

bool is_met(const std::vector<VersionConstraint>& constraints, const KnownSeries& known) {
  for (uint64_t minor = known.newest; minor >= known.oldest; --minor)
    for (uint64_t patch = 0; patch <= kLastPatch; ++patch)
      if (is_acceptable({{1, minor, patch}, "", ""}, constraints)) return true;
  return false;
}

// A 1.x release after the known ones that meets the constraints; empty if there is none. Whatever they allow begins at
// or right after a version that they name.
std::string later_release(const std::vector<VersionConstraint>& constraints, const KnownSeries& known) {
  std::set<std::vector<uint64_t>> candidates{{1, known.newest + 1, 0}};
  for (const VersionConstraint& constraint : constraints) {
    std::vector<uint64_t> named = constraint.version.segments;
    named.resize(3);
    if (named[0] != 1 || named[1] < known.newest) continue;
    candidates.insert(named);
    ++named[2];
    candidates.insert(named);
  }
  for (const std::vector<uint64_t>& segments : candidates)
    if (const Version release{segments, "", ""}; is_acceptable(release, constraints)) return release.to_string();
  return {};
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

// The constraints that only a later release meets. Together they are one warning.
class LaterPins {
 public:
  explicit LaterPins(std::string_view accepted) : accepted_(accepted) {}

  // False if neither a known nor a later release meets it.
  bool admit(const Requirement& pin, const KnownSeries& known) {
    const std::vector<VersionConstraint> constraints = *parse_version_constraints(pin.first);
    if (is_met(constraints, known)) return true;
    if (later_release(constraints, known).empty()) return false;
    all_.insert(all_.end(), constraints.begin(), constraints.end());
    if (first_ == nullptr && (accepted_.empty() || !allows(pin, accepted_))) {
      first_ = &pin;
      known_ = &known;
    }
    return true;
  }

  void report(Diagnostics& diags) const {
    // The modules of tests are checked after the root.
    if (first_ == nullptr || std::ranges::count(diags.all(), diag::LaterVersion.kind, &Diagnostic::kind) > 0) return;
    const std::string release = later_release(all_, *known_);
    auto built = diags.emit(first_->second, diag::LaterVersion, known_->product, first_->first, release);
    if (release.empty()) built.help("no single release meets the constraints of all modules; make them agree");
  }

 private:
  std::string_view accepted_;
  std::vector<VersionConstraint> all_;
  const Requirement* first_ = nullptr;
  const KnownSeries* known_ = nullptr;
};

bool names_prerelease(const Requirement& pin) {
  return std::ranges::any_of(*parse_version_constraints(pin.first),
                             [](const VersionConstraint& c) { return !c.version.prerelease.empty(); });
}

}  // namespace

void check_required_versions(const std::vector<const Module*>& modules, const DialectChoice& dialect,
                             const SourceManager& sources, Diagnostics& diags) {
  const std::string_view accepted = dialect.accepted_version;
  const auto is_for_other_product = [&](const Requirement* pin) {
    return dialect.is_opentofu() && !is_tofu_name(sources.name(pin->second.file));
  };
  const bool skips_tf_pins =
      !accepted.empty() && compare_versions(*parse_version(accepted), *parse_version(kOpenTofuWithoutTfPins)) >= 0;
  LaterPins later(accepted);
  std::vector<const Requirement*> unmet;
  for (const Module* module : modules) {
    for (const Requirement& pin : module->required_versions) {
      if (skips_tf_pins && is_for_other_product(&pin)) continue;
      if (names_prerelease(pin))
        diags.emit(pin.second, diag::PrereleaseConstraint, pin.first);
      else if (!later.admit(pin, kTerraformSeries))
        unmet.push_back(&pin);
    }
    for (const Requirement& pin : module->opentofu_versions)
      if (!later.admit(pin, kOpenTofuSeries)) diags.emit(pin.second, diag::IncompatibleLanguage, pin.first);
  }
  later.report(diags);
  const std::vector<const Requirement*> pins = unmet;
  if (!accepted.empty()) std::erase_if(unmet, [&](const Requirement* pin) { return allows(*pin, accepted); });
  if (unmet.empty()) return;
  const auto& [first, range] = *unmet[0];
  auto report = diags.emit(range, diag::UnsupportedVersion, first, kLanguageVersion);
  if (const std::string release = pinned_release(pins); !release.empty())
    report.help(fmt::format(
        "to keep the pin and use pravoc, set `accept_version = \"{0}\"` in `pravoc.hcl`, or PRAVO_ACCEPT_VERSION={0}",
        release));
  else if (std::ranges::all_of(unmet, is_for_other_product))
    report.help(
        fmt::format("to skip the pins in `.tf` files as OpenTofu {0} does, set `accept_version = \"{0}\"` in "
                    "`pravoc.hcl`",
                    kOpenTofuWithoutTfPins));
  for (size_t i = 1; i < unmet.size() && i <= kMostNotes; ++i)
    report.note(unmet[i]->second, fmt::format("`{}` is required here", unmet[i]->first));
  if (unmet.size() > kMostNotes + 1)
    report.note({}, fmt::format("{} more modules have constraints that this version does not satisfy",
                                unmet.size() - kMostNotes - 1));
}

}  // namespace pravo::load
