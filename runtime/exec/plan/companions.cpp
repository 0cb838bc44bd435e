#include "runtime/exec/plan/companions.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "ir/diagnostics/preflight.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/staging.h"
#include "runtime/exec/core/deferred_part.h"
#include "runtime/exec/plan/shared_secrets.h"
#include "runtime/exec/plan/triggers.h"
#include "runtime/plan/rules.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

class Companions {
 public:
  Companions(const Round& round, Diagnostics& diags)
      : order_(round.order),
        graph_(round.order.graph),
        providers_(round.providers),
        plan_(round.plan),
        obstacles_(round.obstacles),
        part_(round.order, round.plan.deferrals),
        diags_(diags) {}

  std::vector<Obstacle> find(bool is_preview) {
    // These only put changes in a safer order, and a preview should show all that it can.
    if (!is_preview) {
      add_uncertain_replacements();
      add_replaced_dependencies();
      add_successors();
    }
    if (!found_.empty() || diags_.has_errors()) return std::move(found_);
    add_recipients();
    add_triggers();
    return std::move(found_);
  }

 private:
  void add(NodeIndex resource, std::string why) { found_.push_back({.resource = resource, .why = std::move(why)}); }
  bool is_awaited(NodeIndex resource) const;
  bool can_wait(NodeIndex resource) const;
  void add_uncertain_replacements();
  void add_replaced_dependencies();
  void add_successors();
  void add_recipients();
  void add_triggers();

  Order& order_;
  const DependencyGraph& graph_;
  provider::Registry& providers_;
  const Plan& plan_;
  const std::map<std::string, Obstacle>& obstacles_;
  const DeferredPart part_;
  Diagnostics& diags_;
  std::vector<Obstacle> found_;
};

bool Companions::is_awaited(NodeIndex resource) const {
  return std::ranges::any_of(obstacles_, [&](const auto& entry) {
    const Obstacle& obstacle = entry.second;
    const NodeIndex awaited = obstacle.instance && obstacle.awaited == kNoNode
                                  ? block_of_object(graph_, obstacle.instance->resource)
                                  : obstacle.awaited;
    return graph_.depends_on(awaited, resource);
  });
}

// A provider does not say which object it misses.
bool Companions::can_wait(NodeIndex resource) const {
  const auto misses_object = [](const auto& entry) {
    return entry.second.reason == DeferralReason::AbsentPrerequisite;
  };
  return resource != kNoNode && std::ranges::none_of(obstacles_, misses_object) && !is_awaited(resource);
}

// Another round follows anyway, and it may find that the value is the same.
void Companions::add_uncertain_replacements() {
  std::set<NodeIndex> uncertain;
  std::set<NodeIndex> changed;
  std::set<NodeIndex> destroyed_first;
  for (const InstanceChange& change : plan_.changes) {
    const NodeIndex n = block_of_object(graph_, change.address.resource);
    if (n == kNoNode || change.action == Action::NoOp || change.action == Action::Read) continue;
    if (change.action == Action::DeleteThenCreate) destroyed_first.insert(n);
    if (is_replace(change.action) && is_forced_by_unknowns(change)) uncertain.insert(n);
    if (!change.after.is_null()) changed.insert(n);
  }
  for (const NodeIndex n : uncertain) {
    const auto is_dependency = [&](NodeIndex other) { return other != n && graph_.depends_on(n, other); };
    // A dependent has to be destroyed before its dependency is.
    if (std::ranges::none_of(destroyed_first, is_dependency) && std::ranges::any_of(changed, is_dependency))
      add(n, "a value that is known only after apply decides whether it is replaced");
  }
}

// In one round, the dependents are destroyed first.
void Companions::add_replaced_dependencies() {
  for (const Diagnostic& d : diags_.all()) {
    if (d.kind != diag::ReplacedInUse.kind && d.kind != diag::DeferralRefused.kind) continue;
    const std::optional<InstanceAddress> address = plan_.addresses().parse_instance(d.address);
    if (const NodeIndex n = address ? block_of_object(graph_, address->resource) : kNoNode; can_wait(n))
      add(n, "its replacement would destroy what a deferred object uses");
  }
}

// A new object may take the name of one that a later round destroys, and would be destroyed in its place.
void Companions::add_successors() {
  std::map<std::string, std::string> waiting;  // by type, an object
  for (const DeferredChange& change : plan_.deferrals.changes)
    if (change.action == "delete") waiting.emplace(change.type, change.address);
  for (const StateResource* resource : plan_.prior.address_order())
    if (resource->address.mode == ResourceMode::Managed && !resource->instances.empty() &&
        part_.touches(block_of_object(graph_, resource->address)))
      waiting.emplace(resource->address.type,
                      InstanceAddress{resource->address, resource->instances.front().key}.to_string());
  std::set<NodeIndex> seen;
  for (const InstanceChange& change : plan_.changes) {
    const auto other = waiting.find(change.address.resource.type);
    if (other == waiting.end() || (change.action != Action::Create && !is_replace(change.action))) continue;
    const NodeIndex n = block_of_object(graph_, change.address.resource);
    if (n == kNoNode || !seen.insert(n).second) continue;
    provider::Provider* provider = providers_.unconfigured(graph_.info(n).provider_address);
    if (provider == nullptr || !provider->has_objects()) continue;
    if (can_wait(n))
      add(n, fmt::format("it may take the name of `{}`, which a later round may destroy", other->second));
    else if (change.action == Action::Create)
      diags_.emit(graph_.info(n).range, diag::CreatedBeforeDeferred, change.address.to_string(), other->second);
  }
}

// Each round generates another secret.
void Companions::add_recipients() {
  std::map<NodeIndex, NodeIndex> later;  // by generator, a deferred recipient
  for (NodeIndex n = 0; order_.uses.any() && n < graph_.size() && graph_[n].is_resource(); ++n)
    if (part_.touches(n) && graph_.info(n).mode == ResourceMode::Managed)
      for (const NodeIndex generator : generators_of(n, order_, providers_)) later.emplace(generator, n);
  std::set<NodeIndex> now;
  for (const InstanceChange& change : plan_.changes)
    if (!later.empty() && writes_secret(change)) now.insert(block_of_object(graph_, change.address.resource));
  now.erase(kNoNode);
  for (const NodeIndex recipient : now) {
    for (const NodeIndex generator : generators_of(recipient, order_, providers_)) {
      const auto other = later.find(generator);
      if (other == later.end()) continue;
      const std::string secret = graph_.address(generator);
      if (!is_awaited(recipient))
        add(recipient,
            fmt::format("it must get the same value of `{}` as `{}`", secret, graph_.address(other->second)));
      else
        diags_
            .emit(graph_.info(generator).range, diag::DeferralRefused, graph_.address(other->second),
                  fmt::format("it must get the same value of `{}` as `{}`, which has to be applied first", secret,
                              graph_.address(recipient)))
            .help("each round generates another value; store it once, and read it back with an ephemeral resource");
    }
  }
}

// A later round would no longer see the change that replaces a deferred object.
void Companions::add_triggers() {
  std::map<NodeIndex, const InstanceChange*> changed;
  for (const InstanceChange& change : plan_.changes)
    if (change.action == Action::Update || is_replace(change.action))
      changed.emplace(block_of_object(graph_, change.address.resource), &change);
  for (const StateResource* resource : plan_.prior.address_order()) {
    const NodeIndex n = block_of_object(graph_, resource->address);
    if (n == kNoNode || !part_.touches(n) || resource->instances.empty()) continue;
    for (const uint32_t named : triggering_resources(order_.modules.body(graph_[n].module), graph_.info(n))) {
      const NodeIndex trigger = graph_.resource(graph_[n].module, named);
      const auto change = changed.find(trigger);
      if (change == changed.end()) continue;
      if (!is_awaited(trigger))
        add(trigger, fmt::format("its change may replace `{}`", graph_.address(n)));
      else
        diags_.emit(graph_.info(n).range, diag::TriggerDeferred, change->second->address.to_string(),
                    resource->address.to_string(),
                    shell_word(InstanceAddress{resource->address, resource->instances.front().key}.to_string()));
    }
  }
}

}  // namespace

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

bool is_conflict_with_deferred(const Diagnostic& error) {
  return error.kind == diag::AlreadyExists.kind || error.kind == diag::DeferralRefused.kind;
}

std::vector<Obstacle> find_companions(const Round& round, Diagnostics& diags) {
  return Companions(round, diags).find(round.is_preview);
}

}  // namespace pravo::runtime
