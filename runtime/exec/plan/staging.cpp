#include "runtime/exec/plan/staging.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "ir/diagnostics/staging.h"
#include "runtime/exec/core/selection.h"
#include "runtime/exec/plan/shared_secrets.h"
#include "runtime/exec/plan/triggers.h"
#include "runtime/plan/rules.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

NodeIndex block_of_object(const DependencyGraph& graph, const ResourceAddress& address) {
  return graph.find_or_match(address.static_text(), address.type);
}

bool is_forced_by_unknowns(const InstanceChange& change) {
  const auto is_unknown = [&](const Path& path) {
    const Value* after = follow_path(change.after, path);
    return after != nullptr ? !after->is_wholly_known() : !change.after.is_wholly_known();
  };
  return change.reason == ActionReason::ReplaceBecauseCannotUpdate &&
         std::ranges::all_of(change.replace_paths, is_unknown);
}

}  // namespace

std::string Staging::address_of(const Obstacle& obstacle) const {
  if (obstacle.instance) return obstacle.instance->to_string();
  return obstacle.resource != kNoNode ? order_.graph.address(obstacle.resource)
                                      : order_.modules[obstacle.module].address;
}

bool Staging::add(const std::vector<Obstacle>& obstacles) {
  const size_t before = obstacles_.size();
  for (const Obstacle& obstacle : obstacles) obstacles_.try_emplace(address_of(obstacle), obstacle);
  return obstacles_.size() > before;
}

// --- companions

bool Staging::is_awaited(NodeIndex resource) const {
  return std::ranges::any_of(obstacles_, [&](const auto& entry) {
    const Obstacle& obstacle = entry.second;
    const NodeIndex awaited = obstacle.instance && obstacle.awaited == kNoNode
                                  ? block_of_object(order_.graph, obstacle.instance->resource)
                                  : obstacle.awaited;
    return order_.graph.depends_on(awaited, resource);
  });
}

bool Staging::add_companion(NodeIndex resource, std::string why) {
  return add({Obstacle{.resource = resource, .why = std::move(why)}});
}

bool Staging::add_companions(const Plan& plan, Diagnostics& diags) {
  if (obstacles_.empty() || plan.mode != PlanMode::Normal) return false;
  if (add_uncertain_replacements(plan)) return true;
  const DeferredPart part(order_, plan.deferrals);
  const bool has_recipients = add_recipients(plan, part, diags);
  return add_triggers(plan, part, diags) || has_recipients;
}

// Another round follows anyway, and it may find that the value is the same.
bool Staging::add_uncertain_replacements(const Plan& plan) {
  std::set<NodeIndex> uncertain;
  std::set<NodeIndex> changed;
  std::set<NodeIndex> destroyed_first;
  for (const InstanceChange& change : plan.changes) {
    const NodeIndex n = block_of_object(order_.graph, change.address.resource);
    if (n == kNoNode || change.action == Action::NoOp || change.action == Action::Read) continue;
    if (change.action == Action::DeleteThenCreate) destroyed_first.insert(n);
    if (is_replace(change.action) && is_forced_by_unknowns(change)) uncertain.insert(n);
    if (!change.after.is_null()) changed.insert(n);
  }
  bool added = false;
  for (const NodeIndex n : uncertain) {
    const auto is_dependency = [&](NodeIndex other) { return other != n && order_.graph.depends_on(n, other); };
    // A dependent has to be destroyed before its dependency is.
    if (std::ranges::none_of(destroyed_first, is_dependency) && std::ranges::any_of(changed, is_dependency))
      added |= add_companion(n, "a value that is known only after apply decides whether it is replaced");
  }
  return added;
}

// Each round generates another secret.
bool Staging::add_recipients(const Plan& plan, const DeferredPart& part, Diagnostics& diags) {
  const DependencyGraph& graph = order_.graph;
  std::map<NodeIndex, NodeIndex> later;  // by generator, a deferred recipient
  for (NodeIndex n = 0; order_.uses.any() && n < graph.size() && graph[n].is_resource(); ++n)
    if (part.touches(n) && graph.info(n).mode == ResourceMode::Managed)
      for (const NodeIndex generator : generators_of(n, order_, providers_)) later.emplace(generator, n);
  std::set<NodeIndex> now;
  for (const InstanceChange& change : plan.changes)
    if (!later.empty() && writes_secret(change)) now.insert(block_of_object(graph, change.address.resource));
  now.erase(kNoNode);
  bool added = false;
  for (const NodeIndex recipient : now) {
    for (const NodeIndex generator : generators_of(recipient, order_, providers_)) {
      const auto other = later.find(generator);
      if (other == later.end()) continue;
      const std::string secret = graph.address(generator);
      if (!is_awaited(recipient))
        added |= add_companion(
            recipient, fmt::format("it must get the same value of `{}` as `{}`", secret, graph.address(other->second)));
      else
        diags
            .emit(graph.info(generator).range, diag::DeferralRefused, graph.address(other->second),
                  fmt::format("it must get the same value of `{}` as `{}`, which has to be applied first", secret,
                              graph.address(recipient)))
            .help("each round generates another value; store it once, and read it back with an ephemeral resource");
    }
  }
  return added;
}

// A later round would no longer see the change that replaces a deferred object.
bool Staging::add_triggers(const Plan& plan, const DeferredPart& part, Diagnostics& diags) {
  const DependencyGraph& graph = order_.graph;
  std::map<NodeIndex, const InstanceChange*> changed;
  for (const InstanceChange& change : plan.changes)
    if (change.action == Action::Update || is_replace(change.action))
      changed.emplace(block_of_object(graph, change.address.resource), &change);
  bool added = false;
  for (const StateResource* resource : plan.prior.address_order()) {
    const NodeIndex n = block_of_object(graph, resource->address);
    if (n == kNoNode || !part.touches(n) || resource->instances.empty()) continue;
    for (const uint32_t named : triggering_resources(order_.modules.body(graph[n].module), graph.info(n))) {
      const NodeIndex trigger = graph.resource(graph[n].module, named);
      const auto change = changed.find(trigger);
      if (change == changed.end()) continue;
      if (!is_awaited(trigger))
        added |= add_companion(trigger, fmt::format("its change may replace `{}`", graph.address(n)));
      else
        diags.emit(graph.info(n).range, diag::TriggerDeferred, change->second->address.to_string(),
                   resource->address.to_string(),
                   shell_word(InstanceAddress{resource->address, resource->instances.front().key}.to_string()));
    }
  }
  return added;
}

// --- the result

Deferrals Staging::deferrals() const {
  Deferrals out;
  for (const auto& [address, obstacle] : obstacles_)
    (obstacle.instance ? out.instances : obstacle.resource != kNoNode ? out.blocks : out.modules).push_back(address);
  if (!out.empty()) describe(out);
  return out;
}

DeferredChange Staging::describe_block(NodeIndex resource) const {
  const ResourceInfo& info = order_.graph.info(resource);
  DeferredChange change;
  change.address = order_.graph.address(resource);
  if (info.mode == ResourceMode::Data) change.action = "read";
  change.module = order_.modules[order_.graph[resource].module].address;
  change.type = order_.modules.program().text(info.type);
  change.name = order_.modules.program().text(info.name);
  change.provider = info.provider_address;
  return change;
}

void Staging::describe(Deferrals& deferrals) const {
  const DependencyGraph& graph = order_.graph;
  const Selection selection(order_, options_.targets, options_.excludes, deferrals);
  const DeferredPart& part = selection.deferred();
  const auto list = [&](DeferredChange change, const Obstacle& obstacle) {
    change.reason = obstacle.reason;
    change.why = obstacle.why;
    change.notes = obstacle.path;
    deferrals.changes.push_back(std::move(change));
  };
  for (NodeIndex n = 0; n < graph.size() && graph[n].is_resource(); ++n) {
    const ResourceMode mode = graph.info(n).mode;
    if (!part.has(n) || !selection.is_wanted(n) || (mode != ResourceMode::Managed && mode != ResourceMode::Data))
      continue;
    const std::string& origin = part.origin(n);
    const std::string address = graph.address(n);
    const Obstacle& cause = obstacles_.at(origin);
    if (address == origin || (cause.module != UINT32_MAX && address.starts_with(origin + '.')))
      list(describe_block(n), cause);
    else
      list(describe_block(n), {.why = fmt::format("it depends on `{}`, which is deferred", origin)});
  }
  for (const auto& [address, obstacle] : obstacles_) {
    const NodeIndex n = obstacle.instance ? block_of_object(graph, obstacle.instance->resource) : kNoNode;
    if (!obstacle.instance || part.has(n)) continue;
    DeferredChange change = n == kNoNode ? DeferredChange() : describe_block(n);
    change.address = address;
    change.is_instance = true;
    change.module = obstacle.instance->resource.module->text();
    change.type = obstacle.instance->resource.type;
    change.name = obstacle.instance->resource.name;
    list(std::move(change), obstacle);
  }
  std::ranges::sort(deferrals.changes, {}, &DeferredChange::address);
  for (const OutputInfo& output : order_.modules.body(0).outputs)
    if (part.touches(graph.of_value(0, output.inst)))
      deferrals.outputs.emplace_back(order_.modules.program().text(output.name));
  std::ranges::sort(deferrals.outputs);
}

}  // namespace pravo::runtime
