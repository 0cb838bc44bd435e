#include "tools/driver/migration/releases.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "frontend/terraform/load/config.h"
#include "frontend/terraform/load/static_scope.h"
#include "ir/base/newest_version.h"
#include "passes/analysis/slice.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

namespace {

Version release_of(std::string_view text) { return parse_version(text).value_or(Version()); }

bool precedes(const Version& a, const Version& b) { return compare_versions(a, b) < 0; }

std::vector<VersionConstraint> parsed_constraints(std::string_view text) {
  return parse_version_constraints(text).value_or(std::vector<VersionConstraint>());
}

// A pin stays a pin. Any other constraint ends before `broken_from`, or with the major version.
std::string raised_constraint(const std::vector<VersionConstraint>& old, const Version& target,
                              std::string_view broken_from) {
  using Op = VersionConstraint::Op;
  if (old.size() == 1 && old[0].op == Op::Equal) return target.to_string();
  if (old.size() == 1 && old[0].op == Op::Pessimistic && old[0].version.segments.size() > 2)
    return "~> " + target.to_string();
  if (!broken_from.empty()) return fmt::format(">= {}, < {}", target.to_string(), broken_from);
  if (version_segment(target, 2) == 0)
    return fmt::format("~> {}.{}", version_segment(target, 0), version_segment(target, 1));
  return fmt::format(">= {}, < {}.0.0", target.to_string(), version_segment(target, 0) + 1);
}

}  // namespace

void need_release(MigrationDraft& draft, const std::string& provider, ReleaseNeed need) {
  const auto [known, fresh] = draft.needs.try_emplace(provider, need);
  if (!fresh && precedes(release_of(known->second.releases.since), release_of(need.releases.since)))
    known->second = std::move(need);
}

void ReleasePlanner::meet_needs(MigrationDraft& draft) {
  for (const auto& [address, need] : draft.needs) meet_provider(draft, address, need);
  meet_language(draft);
}

const ReleasePlanner::Selection& ReleasePlanner::provider_selection(const std::string& address) {
  const auto [at, fresh] = providers_.try_emplace(address);
  Selection& out = at->second;
  if (!fresh) return out;
  std::vector<VersionConstraint> all;
  const auto& modules = compilation_.terraform().modules;
  for (uint32_t m = 0; m < modules.size(); ++m) {
    for (const load::RequiredProvider& required : modules[m].required_providers) {
      if (required.source != address) continue;
      const std::vector<VersionConstraint> own =
          parsed_constraints(fmt::format("{}", fmt::join(required.version_constraints, ", ")));
      all.insert(all.end(), own.begin(), own.end());
      out.requirements.push_back({ModuleId(m), required.range, own});
    }
    // The deprecated `version` of a provider block.
    for (const load::ProviderConfig& provider : modules[m].providers) {
      const tfindex::Item* version = tfindex::find_item(files_.block_at(provider.header), "version");
      const auto text = version == nullptr ? std::nullopt : version->parent->literal("version");
      if (!text || modules[m].provider_address(version->parent->label(0), compilation_.names) != address) continue;
      const std::vector<VersionConstraint> own = parsed_constraints(text->text);
      all.insert(all.end(), own.begin(), own.end());
      out.requirements.push_back({ModuleId(m), version->range(), own});
    }
  }
  // A lock that the constraints reject has to be renewed before the next run.
  std::optional<Version> locked = locked_version(compilation_, compilation_.prefix + ".", address);
  for (const std::string& unit : compilation_.unit_directories)
    if (auto own = locked_version(compilation_, unit, address); own && (!locked || precedes(*own, *locked)))
      locked = std::move(own);
  out.locked = locked && is_acceptable(*locked, all);
  out.release = out.locked ? *locked : newest_allowed(all);
  return out;
}

void ReleasePlanner::meet_provider(MigrationDraft& draft, const std::string& address, const ReleaseNeed& need) {
  const Selection& selected = provider_selection(address);
  const WorkingReleases& releases = need.releases;
  const bool too_old = precedes(selected.release, release_of(releases.since));
  const bool broken = !releases.broken_from.empty() && !precedes(selected.release, release_of(releases.broken_from)) &&
                      precedes(selected.release, release_of(releases.repaired_in));
  if (!too_old && !broken) return;
  const Version target = release_of(too_old ? releases.since : releases.repaired_in);
  const std::string provider = address.substr(address.find('/') + 1);
  const std::string wanted = fmt::format("{} is known to work from {} {}", need.feature, provider, target.to_string());
  if (version_segment(selected.release, 0) != version_segment(target, 0))
    return draft.refuse("{}, but the {} major version {}", wanted,
                        selected.locked ? "lock file has" : "constraints end with",
                        version_segment(selected.release, 0));
  // The root's constraint rejects the old lock, and keeps `init -upgrade` within the major version.
  bool bounded = !selected.locked;
  for (const Requirement& requirement : selected.requirements) {
    const bool is_root = requirement.module.index == 0;
    if (is_acceptable(target, requirement.constraints) && (bounded || !is_root)) continue;
    if (!rewrite(draft, requirement,
                 raised_constraint(requirement.constraints, target, too_old ? releases.broken_from : "")))
      return draft.refuse("{}, and a version constraint in `{}` cannot be raised", wanted,
                          files_.sources().name(requirement.range.file));
    bounded = bounded || is_root;
  }
  if (!bounded)
    return draft.refuse("{}, but the lock file has {}, and the root has no `required_providers` entry to raise", wanted,
                        selected.release.to_string());
  draft.caveats.insert(
      fmt::format("The constraint on {} is raised: run `init -upgrade`, which may change the plan too.", provider));
}

void ReleasePlanner::meet_language(MigrationDraft& draft) {
  if (!language_) {
    language_ = Selection{};
    const auto& modules = compilation_.terraform().modules;
    for (uint32_t m = 0; m < modules.size(); ++m)
      for (const auto& [text, range] : modules[m].required_versions)
        if (auto own = parsed_constraints(text); precedes(newest_allowed(own), release_of("1.11.0")))
          language_->requirements.push_back({ModuleId(m), range, std::move(own)});
  }
  for (const Requirement& requirement : language_->requirements) {
    if (version_segment(newest_allowed(requirement.constraints), 0) != 1 || !rewrite(draft, requirement, "~> 1.11"))
      return draft.refuse("Terraform 1.11 is needed, and the `required_version` in `{}` cannot be raised to it",
                          files_.sources().name(requirement.range.file));
    draft.caveats.insert("`required_version` is raised to 1.11.");
  }
  const auto allows_older = [](const auto& stated) {
    return is_acceptable(release_of("1.10.99"), parsed_constraints(stated.first));
  };
  if (language_->requirements.empty() &&
      std::ranges::all_of(compilation_.terraform().root().required_versions, allows_older))
    draft.caveats.insert("The configuration then needs Terraform or OpenTofu 1.11.");
}

bool ReleasePlanner::rewrite(MigrationDraft& draft, const Requirement& requirement, const std::string& text) {
  const tfindex::Item* item = files_.block_at(requirement.range);
  while (item != nullptr && item->is_block()) item = tfindex::item_at(item->items, requirement.range.begin);
  // Somebody had a reason to exclude that release.
  auto excludes = [](const VersionConstraint& part) { return part.op == VersionConstraint::Op::NotEqual; };
  if (item == nullptr || !on_disk_.contains(requirement.range.file) ||
      !is_own_code(compilation_.program->body(requirement.module)) ||
      std::ranges::any_of(requirement.constraints, excludes))
    return false;
  const tfindex::Document& file = *item->document;
  const std::string quoted = fmt::format("\"{}\"", text);
  hcl::NodeId literal = item->value;
  const auto pairs = file.pairs(item->value);
  for (const auto& [key, value] : pairs)
    if (file.spelling(key).text == "version") literal = value;
  if (file.tree.kind(literal) == hcl::NodeKind::Template && !load::is_computed(file.sources, {&file.tree, literal})) {
    draft.replace(file.tree.range(literal), quoted);
    return true;
  }
  if (pairs.empty() || literal != item->value) return false;
  draft.edits.push_back(edit::insert_object_item(file.sources, file.tree, item->value, "version = " + quoted));
  return true;
}

}  // namespace pravo::driver
