#include "ir/base/module_manifest.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/base/url_text.h"
#include "ir/base/version.h"

namespace pravo {

namespace {

// An installed prerelease is within a bound only if that bound is a prerelease of the same version.
bool allows_installed(const VersionConstraint& constraint, const Version& version) {
  const Version& bound = constraint.version;
  const bool is_comparable =
      version.prerelease.empty() || constraint.op == VersionConstraint::Op::NotEqual ||
      (!bound.prerelease.empty() && compare_versions({bound.segments, "", ""}, {version.segments, "", ""}) == 0);
  return is_comparable && satisfies(version, constraint);
}

}  // namespace

std::string InstalledModule::why_outdated(const ModuleSource& wanted, std::string_view constraints) const {
  if (!wanted.is_recorded_as(source))
    return fmt::format("was installed from `{}`", without_url_secrets(without_bucket_keys(source)));
  if (constraints.empty()) return {};
  const std::optional<Version> found = parse_version(version);
  if (!found) return "was installed without a version";
  const auto parsed = parse_version_constraints(constraints);
  const auto allows = [&](const VersionConstraint& constraint) { return allows_installed(constraint, *found); };
  if (parsed && (is_acceptable(*found, *parsed) || std::ranges::all_of(*parsed, allows))) return {};
  return fmt::format("was installed at version {}", version);
}

std::optional<ModuleManifest> parse_module_manifest(std::string_view text) {
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (!json.contains("Modules") || !json["Modules"].is_array()) return std::nullopt;
  ModuleManifest manifest;
  for (const auto& entry : json["Modules"]) {
    const auto text_of = [&](const char* name) {
      const auto at = entry.find(name);
      return at != entry.end() && at->is_string() ? at->get<std::string>() : std::string();
    };
    if (entry.contains("Key") && !text_of("Dir").empty())
      manifest[text_of("Key")] = {text_of("Source"), text_of("Version"), text_of("Dir")};
  }
  return manifest;
}

}  // namespace pravo
