#include "runtime/exec/ephemeral/ephemeral_lifetimes.h"

#include <algorithm>

namespace pravo::runtime {

EphemeralLifetimes::Id EphemeralLifetimes::add(ModuleInstance& module, uint32_t resource, uint32_t row, bool recorded) {
  const auto [at, added] = index_.try_emplace({recorded, module.index, resource, row}, instances_.size());
  if (!added) return at->second;
  const Use use{order_.graph.resource(module.static_module, resource), recorded};
  instances_.push_back({use, &module, resource, row});
  holds_[use].instances.push_back(at->second);
  return at->second;
}

std::optional<EphemeralLifetimes::Id> EphemeralLifetimes::find(const ModuleInstance& module, uint32_t resource,
                                                               uint32_t row, bool recorded) const {
  const auto found = index_.find({recorded, module.index, resource, row});
  return found == index_.end() ? std::nullopt : std::optional(found->second);
}

// --- holders

void EphemeralLifetimes::hold_for_users(const Selection& selection) {
  if (!order_.uses.any()) return;
  users_hold_ = true;
  for (NodeIndex n = 0; n < order_.graph.size(); ++n) {
    if (!order_.graph[n].is_resource() || order_.graph.is_ephemeral(n) || !selection.includes(n)) continue;
    for (const NodeIndex e : order_.uses.of_resource(n)) hold({e, false}, n);
  }
  hold_for_late_readers();
}

// Conditions, checks and outputs are evaluated last. A resource that only they read is opened then, so its inputs must
// still be open, and its provider should not have to start twice.
void EphemeralLifetimes::hold_for_late_readers() {
  std::vector<NodeIndex> late = order_.uses.of_checks_and_outputs();
  for (NodeIndex n = 0; n < order_.graph.size(); ++n)
    if (order_.graph.is_ephemeral(n) &&
        (order_.policy == EphemeralPolicy::Eager || !order_.graph.info(n).conditions.empty()))
      late.push_back(n);
  for (const NodeIndex e : late) {
    const ProviderUse provider = provider_of({e, false});
    const std::vector<NodeIndex> of_provider =
        provider.config == kNoConfig ? std::vector<NodeIndex>() : order_.uses.of_config(provider.config);
    if (auto [inputs, added] = late_inputs_.try_emplace(e, order_.uses.of_resource(e)); added) {
      inputs->second.insert(inputs->second.end(), of_provider.begin(), of_provider.end());
      for (const NodeIndex input : inputs->second) hold({input, false});
    }
    // A provider that is configured from ephemeral resources would keep those open.
    if (provider.config == kNoConfig || is_held({e, false}) || !of_provider.empty()) continue;
    actions_.hold_provider(provider);
    late_providers_.push_back(provider);
  }
}

void EphemeralLifetimes::user_done(NodeIndex resource) {
  if (!users_hold_) return;
  for (const NodeIndex e : order_.uses.of_resource(resource)) release({e, false}, resource);
  close_released();
}

void EphemeralLifetimes::user_instance_done(ModuleInstance& module, uint32_t resource, uint32_t row) {
  if (!users_hold_) return;
  std::vector<Id> unneeded;
  for (const NodeIndex ephemeral : order_.uses.of_resource(order_.graph.resource(module.static_module, resource)))
    find_unneeded(ephemeral, module, resource, row, unneeded);
  close_in_reverse(std::move(unneeded));
}

// Adds the open instances of `ephemeral` for which a user's instance was the last reason.
void EphemeralLifetimes::find_unneeded(NodeIndex ephemeral, ModuleInstance& module, uint32_t user_resource,
                                       uint32_t user_row, std::vector<Id>& out) {
  const NodeIndex user = order_.graph.resource(module.static_module, user_resource);
  const uint32_t resource = order_.graph[ephemeral].resource;
  if (order_.shares.of(user, ephemeral) == EphemeralShares::Share::All || !table_.group(module, resource).opened)
    return;
  uint32_t first = 0;
  auto end = static_cast<uint32_t>(table_.group(module, resource).rows.size());
  if (is_by_key(user, ephemeral, module)) {
    first = domain_of(module, resource).find(domain_of(module, user_resource).key(user_row));
    end = std::min(end, first + 1);
  } else if (table_.group(module, user_resource).unfinished > 0) {
    return;
  }
  for (uint32_t row = first; row < end; ++row) {
    const std::optional<Id> id = find(module, resource, row, false);
    if (id && instances_[*id].phase == Phase::Open && !is_needed(instances_[*id])) out.push_back(*id);
  }
}

// Whether each instance of the user needs only the one with its own key, and the keys of both are known.
bool EphemeralLifetimes::is_by_key(NodeIndex user, NodeIndex ephemeral, const ModuleInstance& module) {
  return order_.shares.of(user, ephemeral) == EphemeralShares::Share::Key &&
         !domain_of(module, order_.graph[user].resource).open &&
         !domain_of(module, order_.graph[ephemeral].resource).open;
}

bool EphemeralLifetimes::is_needed(const Instance& e) {
  const Holds& holds = holds_[e.use];
  return holds.count > holds.partial.size() ||
         std::ranges::any_of(holds.partial, [&](NodeIndex user) { return is_needed_by(user, e); });
}

bool EphemeralLifetimes::is_needed_by(NodeIndex user, const Instance& e) {
  const uint32_t resource = order_.graph[user].resource;
  const Group& users = table_.group(*e.module, resource);
  if (!users.opened) return true;
  if (is_by_key(user, e.use.node, *e.module)) {
    const uint32_t row = domain_of(*e.module, resource).find(domain_of(*e.module, e.resource).key(e.row));
    return row < users.rows.size() && is_unfinished(user, *e.module, row);
  }
  for (uint32_t row = 0; row < users.rows.size(); ++row)
    if (is_unfinished(user, *e.module, row)) return true;
  return false;
}

bool EphemeralLifetimes::is_unfinished(NodeIndex user, const ModuleInstance& module, uint32_t row) {
  const uint32_t resource = order_.graph[user].resource;
  if (!order_.graph.is_ephemeral(user)) return table_.group(module, resource).rows[row].state == Row::State::Waiting;
  const std::optional<Id> id = find(module, resource, row, false);
  if (!id) return false;
  const Instance& e = instances_[*id];
  return (e.phase != Phase::Unopened && e.phase != Phase::Ended) || is_needed(e);
}

void EphemeralLifetimes::provider_held(ProviderUse use) {
  for (const NodeIndex e : order_.uses.of_config(use.config)) hold({e, use.recorded});
}

void EphemeralLifetimes::provider_ended(ProviderUse use) {
  for (const NodeIndex e : order_.uses.of_config(use.config)) release({e, use.recorded});
  close_released();
}

void EphemeralLifetimes::hold(Use use) {
  Holds& holds = holds_[use];
  ++holds.count;
  if (std::exchange(holds.active, true)) return;
  actions_.hold_provider(provider_of(use));
  for (const NodeIndex e : order_.uses.of_resource(use.node)) hold({e, use.recorded}, use.node);
}

void EphemeralLifetimes::hold(Use use, NodeIndex user) {
  hold(use);
  if (!use.recorded && order_.shares.of(user, use.node) != EphemeralShares::Share::All)
    holds_[use].partial.push_back(user);
}

void EphemeralLifetimes::release(Use use) {
  Holds& holds = holds_[use];
  PRAVOC_CHECK(holds.count > 0);
  if (--holds.count == 0) released_.push_back(use);
}

void EphemeralLifetimes::release(Use use, NodeIndex user) {
  std::vector<NodeIndex>& partial = holds_[use].partial;
  if (const auto found = std::ranges::find(partial, user); found != partial.end()) partial.erase(found);
  release(use);
}

void EphemeralLifetimes::deactivate(Use use) {
  holds_[use].active = false;
  if (users_hold_ && !use.recorded && !order_.uses.is_read_late(use.node)) dead_.push_back(use.node);
  const std::vector<Id>& all = holds_[use].instances;
  const auto is_waiting = [this](Id id) {
    const Instance& e = instances_[id];
    return table_.group(*e.module, e.resource).rows[e.row].state == Row::State::Waiting;
  };
  if (!use.recorded && !all.empty() && std::ranges::none_of(all, is_waiting)) release_inputs_of(use.node);
  actions_.release_provider(provider_of(use));
  for (const NodeIndex e : order_.uses.of_resource(use.node)) release({e, use.recorded}, use.node);
}

// --- phases

void EphemeralLifetimes::close_released() {
  while (!released_.empty()) {
    std::vector<Id> open;
    for (const Use use : std::exchange(released_, {})) {
      const Holds& holds = holds_[use];
      if (holds.count > 0 || !holds.active) continue;
      if (holds.busy == 0) deactivate(use);
      std::ranges::copy_if(holds.instances, std::back_inserter(open),
                           [this](Id id) { return instances_[id].phase == Phase::Open; });
    }
    close_in_reverse(std::move(open));
  }
}

void EphemeralLifetimes::close_in_reverse(std::vector<Id> ids) {
  std::sort(ids.begin(), ids.end(), [this](Id a, Id b) { return instances_[a].sequence > instances_[b].sequence; });
  // Closing one may close others.
  for (const Id id : ids)
    if (instances_[id].phase == Phase::Open) actions_.close(id);
}

void EphemeralLifetimes::claim(Id id) {
  if (!std::exchange(instances_[id].claimed, true)) ++holds_[instances_[id].use].busy;
}

void EphemeralLifetimes::opened(Id id, bool has_lease) {
  Instance& e = instances_[id];
  e.phase = has_lease ? Phase::Open : Phase::Ended;
  e.sequence = ++opened_;
  if (!has_lease) --holds_[e.use].busy;
}

void EphemeralLifetimes::close_if_unneeded(Id id) {
  const Instance& e = instances_[id];
  const bool held = is_held(e.use);
  if (!held) released_.push_back(e.use);
  close_released();
  if (held && e.phase == Phase::Open && !is_needed(e)) actions_.close(id);
}

void EphemeralLifetimes::abandon(Id id) {
  Instance& e = instances_[id];
  if (std::exchange(e.claimed, false) && --holds_[e.use].busy == 0 && !is_held(e.use)) released_.push_back(e.use);
}

void EphemeralLifetimes::closed(Id id) {
  Instance& e = instances_[id];
  e.phase = Phase::Ended;
  Holds& holds = holds_[e.use];
  --holds.busy;
  if (!e.use.recorded) user_instance_done(*e.module, e.resource, e.row);
  if (holds.busy > 0 || holds.count > 0) return;
  released_.push_back(e.use);
  close_released();
}

std::vector<ProviderUse> EphemeralLifetimes::dependent_providers(Use use) {
  std::vector<NodeIndex> reached{use.node};
  const auto uses_reached = [&](const std::vector<NodeIndex>& used) {
    return std::any_of(reached.begin(), reached.end(),
                       [&](NodeIndex n) { return std::binary_search(used.begin(), used.end(), n); });
  };
  for (size_t before = 0; before != reached.size();) {
    before = reached.size();
    for (const auto& [other, holds] : holds_)
      if (other.recorded == use.recorded && std::ranges::count(reached, other.node) == 0 &&
          uses_reached(order_.uses.of_resource(other.node)))
        reached.push_back(other.node);
  }
  std::vector<ProviderUse> out;
  for (ConfigIndex config = 0; config < order_.configs.size(); ++config)
    if (uses_reached(order_.uses.of_config(config))) out.push_back({config, use.recorded});
  return out;
}

bool EphemeralLifetimes::has_open_dependent(NodeIndex resource) const {
  return resource != kNoNode && std::ranges::any_of(holds_, [&](const auto& entry) {
           return entry.second.busy > 0 && order_.graph.depends_on(entry.first.node, resource);
         });
}

// --- the end of the walk

void EphemeralLifetimes::release_inputs_of(NodeIndex ephemeral) {
  if (auto inputs = late_inputs_.extract(ephemeral))
    for (const NodeIndex input : inputs.mapped()) release({input, false});
}

void EphemeralLifetimes::release_late_inputs() {
  while (!late_inputs_.empty()) release_inputs_of(late_inputs_.begin()->first);
  close_released();
}

void EphemeralLifetimes::release_late_providers() {
  for (const ProviderUse provider : std::exchange(late_providers_, {})) actions_.release_provider(provider);
}

std::map<uint32_t, uint32_t> EphemeralLifetimes::end_users() {
  users_hold_ = false;
  late_providers_.clear();
  late_inputs_.clear();
  std::map<uint32_t, uint32_t> held;
  for (const auto& [use, holds] : holds_)
    if (holds.active) ++held[provider_of(use).index()];
  return held;
}

void EphemeralLifetimes::drop_holds() {
  for (auto& [use, holds] : holds_) {
    holds.count = 0;
    holds.partial.clear();
  }
}

}  // namespace pravo::runtime
