#include "tools/driver/preview/deployed_readers.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "ir/diagnostics/guards.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/roots_block.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/preview/pattern_environments.h"
#include "tools/driver/preview/root_runs.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kUnreadable = "its state cannot be read here";

bool is_managed_resource(const ResourceAddress& address) { return address.mode == ResourceMode::Managed; }

runtime::Hazard hazard_of_reader(const std::string& label, std::string_view doubt = {}) {
  Diagnostics found;
  found.emit({}, diag::RootStillRead, printable(label),
             doubt.empty() ? "is deployed" : fmt::format("may be deployed, since {}", doubt));
  return {found.all().front(), doubt.empty() ? runtime::Hazard::Sign::Objection : runtime::Hazard::Sign::Doubt};
}

}  // namespace

DeployedReaders::DeployedReaders(const std::string& directory, std::string environment, const Environment& process)
    : process_(process), environment_(std::move(environment)) {
  const std::string real = load::real_path(directory).value_or("/");
  const std::string top = work_tree_top(real);
  if (top.empty() || real.contains("/.terragrunt-cache/")) return;
  const auto roots_with = [&](const std::string& name) {
    return affected::find_affected(
        {.arguments = {top + "/..."}, .since = {}, .environment = name, .keeps_others = true});
  };
  const affected::AffectedRoots all = roots_with(environment_);
  roots_ = all.roots;
  std::set<std::string> directories;
  for (const affected::AffectedRoot& root : all.roots) directories.insert(root.directory);
  for (const affected::OmittedRoot& root : all.omitted)
    if (root.kind == affected::OmittedRoot::Kind::Pattern) directories.insert(root.directory);
  std::map<std::string, std::string> samples;  // by pattern
  for (const std::string& one : directories) {
    const std::shared_ptr<const RootDescription> root = description_of(one);
    // One pull request does not read another.
    const std::string own = matching_pattern(*root, environment_);
    for (const RootEnvironment& sample : root->samples)
      if (sample.pattern != own) samples.emplace(sample.pattern, sample.name);
  }
  for (const auto& [pattern, name] : samples)
    for (affected::AffectedRoot& root : roots_with(name).roots)
      if (root.environment == name && !matching_pattern(*description_of(root.directory), name).empty())
        roots_.push_back(std::move(root));
}

std::vector<runtime::Hazard> DeployedReaders::hazards_of(const std::string& label,
                                                         const std::set<std::string>& destroyed) const {
  std::vector<runtime::Hazard> out;
  const auto add = [&](const std::string& directory, const std::string& environment) {
    const std::string reader = with_environment(directory, environment);
    const std::optional<bool> is_deployed =
        destroyed.contains(reader) ? false
                                   : has_objects(in_root(process_, directory, environment), is_managed_resource);
    if (is_deployed != false) out.push_back(hazard_of_reader(reader, is_deployed ? "" : kUnreadable));
  };
  for (const affected::AffectedRoot& root : roots_) {
    if (!std::ranges::contains(root.needs, label)) continue;
    const std::shared_ptr<const RootDescription> description = description_of(root.directory);
    const auto sample = std::ranges::find(description->samples, root.environment, &RootEnvironment::name);
    if (root.kind == "terragrunt") {
      if (!destroyed.contains(root.label())) out.push_back(hazard_of_reader(root.label(), kUnreadable));
    } else if (sample == description->samples.end() || root.environment == environment_) {
      add(root.directory, root.environment);
    } else if (const auto names = environments_like(*sample, root.directory, process_)) {
      for (const std::string& name : *names) add(root.directory, name);
    } else {
      out.push_back(
          hazard_of_reader(with_environment(root.directory, sample->pattern), "those environments cannot be listed"));
    }
  }
  return out;
}

void judge_readers(const Environment& process, runtime::Plan& plan, Diagnostics& diags) {
  if (plan.partial() || runtime::count_changes(plan).destroy == 0) return;
  std::vector<runtime::Hazard> hazards = DeployedReaders(process.resolve("."), plan.environment, process)
                                             .hazards_of(with_environment(".", plan.environment), {});
  diags.append(runtime::judge_hazards(hazards, plan.policy));
  std::ranges::move(hazards, std::back_inserter(plan.review.hazards));
}

}  // namespace pravo::driver
