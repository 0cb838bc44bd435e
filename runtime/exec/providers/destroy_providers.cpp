#include "runtime/exec/providers/destroy_providers.h"

#include <algorithm>
#include <utility>

#include "ir/base/secret_names.h"
#include "ir/program/language_traits.h"

namespace pravo::runtime {

namespace {

bool same_but_for_credentials(const Value& prior, const Value& planned) {
  if (any(planned.marks() & MarkSet::Sensitive)) return true;
  if (!planned.is_compound()) return !planned.is_unknown() && (prior.is_unknown() || prior.equals_raw(planned));
  const bool compared = !prior.is_unknown();
  if (compared && (!prior.is_compound() || prior.length() != planned.length())) return false;
  const bool keyed = planned.is_keyed();
  for (size_t i = 0; i < planned.length(); ++i) {
    if (keyed && names_provider_credential(planned.key(i).view())) continue;
    if (!same_but_for_credentials(compared ? prior.element(i) : prior, planned.element(i))) return false;
  }
  return true;
}

}  // namespace

bool has_same_endpoint(const SchemaBlock& schema, const Value& prior, const Value& planned) {
  // The values' own marks say nothing here: a cluster's address often comes out of a sensitive attribute.
  return same_but_for_credentials(prior.without_deep_marks(), with_schema_marks(schema, planned.without_deep_marks()));
}

ProviderUse DestroyProviders::choose(const InstanceChange& change, NodeIndex resource) {
  const ConfigIndex configured =
      resource == kNoNode ? kNoConfig : configs_.of_resource(graph_[resource].module, graph_[resource].resource);
  const bool has_keys = !change.provider_key.is_none() || (configured != kNoConfig && configs_[configured].needs_key());
  const bool as_planned = resource == kNoNode || traits_of(plan_.addresses()).path_providers || has_keys;
  const ConfigIndex config =
      as_planned ? configs_.instance(configs_.find(change.provider), change.provider_key) : configured;
  return {config, config != kNoConfig && inputs(config).use_prior_values};
}

const DestroyProviders::Inputs& DestroyProviders::inputs(ConfigIndex index) {
  auto [at, added] = inputs_.try_emplace(index);
  Inputs& out = at->second;
  if (!added) return out;
  const ProviderConfig& config = configs_[index];
  out.use_prior_values = plan_.mode == PlanMode::Destroy;
  if (config.inst.valid()) out.node = graph_.of_value(config.module, config.inst);
  if (!graph_.involves_resources(out.node)) out.node = kNoNode;
  if (out.node == kNoNode) return out;
  out.direct = resources_behind(out.node, false);
  out.all = resources_behind(out.node, true);
  if (!out.use_prior_values && std::ranges::count(plan_.same_endpoints, config.name) == 0)
    out.use_prior_values = endpoint_is_replaced(out);
  return out;
}

std::vector<NodeIndex> DestroyProviders::resources_behind(NodeIndex node, bool transitively) const {
  std::vector<NodeIndex> out;
  std::vector<NodeIndex> todo{node};
  std::unordered_set<NodeIndex> seen{node};
  while (!todo.empty()) {
    const NodeIndex n = todo.back();
    todo.pop_back();
    if (graph_[n].is_resource() && graph_.info(n).mode != ResourceMode::Ephemeral) {
      out.push_back(n);
      if (!transitively) continue;
    }
    // A module as a whole only orders. Its values come through its outputs.
    if (!transitively && graph_[n].kind == DependencyNode::Kind::Module) continue;
    for (NodeIndex next : graph_[n].needs)
      if (seen.insert(next).second) todo.push_back(next);
  }
  return out;
}

// False also where the prior state lacks an input: a provider that is given an unknown endpoint uses a default one.
bool DestroyProviders::endpoint_is_replaced(const Inputs& inputs) {
  if (!std::exchange(classified_, true)) {
    for (const InstanceChange& change : plan_.changes) {
      if (change.action == Action::NoOp || !change.deposed.empty()) continue;
      const NodeIndex n = graph_.find(change.address.resource.static_text());
      if (change.action == Action::Delete || is_replace(change.action)) replaced_.insert(n);
      if (plan_.prior.find(change.address.resource) == nullptr) new_.insert(n);
    }
  }
  return std::ranges::any_of(inputs.all, [&](NodeIndex n) { return replaced_.contains(n); }) &&
         std::ranges::none_of(inputs.direct, [&](NodeIndex n) { return new_.contains(n); });
}

}  // namespace pravo::runtime
