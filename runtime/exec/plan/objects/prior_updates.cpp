#include "runtime/exec/plan/objects/prior_updates.h"

#include <algorithm>

#include "runtime/state/inherit_dependencies.h"

namespace pravo::runtime {

void PriorUpdates::note_drift(const InstanceAddress& where, const Schema& type, const InstanceObject& record,
                              const RefreshOutput& read, const Value& found) {
  // A refresh has no change that could show a move.
  if (read.recorded.equals_raw(read.current) && (!with_.is_refresh() || moves_.previous_address(where).empty())) return;
  InstanceChange drift = make_drift(where, prior_.find(where.resource)->provider, type,
                                    with_marks_of_record(type.block, &record, read.recorded), found);
  drift.previous_address = moves_.previous_address(where);
  with_.builder.add_drift(std::move(drift));
}

// An object that matches its configuration depends on what that says. Any other still has its old dependencies too.
void PriorUpdates::refresh_metadata(const InstanceAddress& where, const std::string& deposed, NodeIndex n,
                                    bool unchanged) {
  StateResource& resource = *prior_.find(where.resource);
  StateInstance& instance = *resource.find(where.key);
  InstanceObject& object = deposed.empty() ? *instance.current : instance.deposed.at(deposed);
  // What an earlier provider instance is to destroy stays with that instance.
  const bool stays = (with_.plan.mode == PlanMode::Destroy || !deposed.empty()) &&
                     moves_.earlier_provider(where.resource) != kNoConfig;
  if (n != kNoNode && !stays && !owners_.involves_keys(object, n)) resource.provider = with_.walk.config_name(n);
  if (with_.is_refresh() && n != kNoNode) object.skip_destroy |= with_.graph.info(n).skip_destroy;
  if (with_.is_refresh()) object.create_before_destroy = with_.graph.create_before_destroy(n);
  const auto update = [this, &resource, &object, n, unchanged] {
    DependencyList configured = n == kNoNode ? nullptr : dependencies_.of(n, resource.address);
    if (unchanged && dropped_dependency(object.dependencies, configured) == nullptr)
      object.dependencies = std::move(configured);
    else if (configured || object.dependencies)
      (unchanged ? drops_ : merges_)
          .push_back({resource.address.static_text(), &object, std::move(configured),
                      pre_destroy_.unchanged.contains(&object)});
  };
  if (with_.has_paths)
    dependency_updates_.emplace_back(update);
  else
    update();
}

void PriorUpdates::finish() {
  for (const std::function<void()>& update : dependency_updates_) update();
  drop_dependencies(prior_, std::move(drops_), merges_);
  // Providers answer in any order, which must not decide where a cycle is broken.
  std::ranges::stable_sort(merges_, {}, &DependencyMerge::resource);
  merge_dependencies(merges_, with_.plan.mode == PlanMode::Destroy);
  // Data sources are read anew each time: what the configuration no longer reads is forgotten.
  std::vector<InstanceAddress> data;
  prior_.for_each([&](const StateResource& resource) {
    if (resource.address.mode != ResourceMode::Data) return;
    for (const StateInstance& instance : resource.instances)
      if (InstanceAddress where{resource.address, instance.key}; coverage_.includes(where)) data.push_back(where);
  });
  for (const InstanceAddress& where : data) {
    prior_.find(where.resource)->find(where.key)->current.reset();
    prior_.prune(where);
  }
  std::vector<InstanceAddress> vanished;
  for (const Correction& correction : corrections_)
    if (!correction.object && correction.deposed.empty()) vanished.push_back(correction.address);
  inherit_dependencies(prior_, vanished);
  for (Correction& correction : corrections_) {
    if (!correction.object) {
      --object_count_;
      StateResource* resource = prior_.find(correction.address.resource);
      if (resource == nullptr) continue;
      if (StateInstance* instance = resource->find(correction.address.key)) {
        if (correction.deposed.empty())
          instance->current.reset();
        else
          instance->deposed.erase(correction.deposed);
      }
      prior_.prune(correction.address);
      continue;
    }
    std::string_view provider;
    NodeIndex n = with_.graph.find(correction.address.resource.static_text());
    if (n != kNoNode && with_.walk.config_of(n) != kNoConfig) provider = with_.walk.config_name(n);
    StateInstance& instance = prior_.get(correction.address.resource, provider).get(correction.address.key);
    if (correction.deposed.empty() && !instance.current) instance.current.emplace();
    InstanceObject& object = correction.deposed.empty() ? *instance.current : instance.deposed[correction.deposed];
    correction.object->dependencies = object.dependencies;  // merged after the correction was made
    object = std::move(*correction.object);
  }
  prior_.compact();
}

}  // namespace pravo::runtime
