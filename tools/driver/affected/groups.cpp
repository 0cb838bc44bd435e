#include "tools/driver/affected/groups.h"

#include <fmt/format.h>
#include <llvm/ADT/IntEqClasses.h>

#include <algorithm>
#include <map>

namespace pravo::affected {

namespace {

void omit_undeployable(AffectedRoots& listing) {
  using enum OmittedRoot::Kind;
  std::erase_if(listing.roots, [&](const AffectedRoot& root) {
    const bool is_unit = root.kind == "terragrunt";
    if (!is_unit && !root.was_broken && root.has_backend) return false;
    listing.omitted.push_back({root.directory, is_unit ? Unit : root.was_broken ? Broken : Stateless});
    return true;
  });
}

}  // namespace

std::vector<Stage> find_stages(AffectedRoots& listing, const std::vector<std::string>& environments) {
  if (!listing.is_order_proved) {
    listing.error = "the order of the affected roots is not proved; see the warnings, and run `pravoc check ./...`";
    return {};
  }
  const bool has_units = std::ranges::count(listing.roots, "terragrunt", &AffectedRoot::kind) > 0;
  omit_undeployable(listing);
  if (has_units && listing.roots.empty()) {
    listing.error = "no affected root can be deployed; apply Terragrunt units with `terragrunt run --all -- apply`";
    return {};
  }
  std::vector<Stage> out{{""}};
  for (const std::string& name : environments) out.push_back({name});
  const auto count = static_cast<unsigned>(listing.roots.size());
  llvm::IntEqClasses groups(count);
  std::map<std::string, unsigned> by_label;
  std::vector<size_t> stage_of;
  for (unsigned i = 0; i < count; ++i) {
    const AffectedRoot& root = listing.roots[i];
    size_t& stage = stage_of.emplace_back(std::ranges::find(out, root.environment, &Stage::environment) - out.begin());
    if (stage == out.size())
      listing.error = fmt::format("`-groups` does not list the environment of `{}`", root.label());
    for (const std::string& label : root.earlier) {
      if (!by_label.contains(label) || stage_of[by_label[label]] <= stage) continue;
      // All environments may use it, so it must not pass with the approval of dev.
      stage = out.size() - 1;
      if (!root.environment.empty())
        listing.error = fmt::format("`{}` reads `{}`, whose environment comes later in `-groups`", root.label(), label);
    }
    if (!listing.error.empty()) return {};
    for (const std::string& label : root.earlier)
      if (by_label.contains(label) && stage_of[by_label[label]] == stage) groups.join(i, by_label[label]);
    by_label[root.label()] = i;
  }
  std::map<unsigned, std::vector<std::string>> directories;
  for (unsigned i = 0; i < count; ++i) directories[groups.findLeader(i)].push_back(listing.roots[i].directory);
  for (auto& [leader, group] : directories) out[stage_of[leader]].groups.push_back(std::move(group));
  return out;
}

}  // namespace pravo::affected
