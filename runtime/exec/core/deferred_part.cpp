#include "runtime/exec/core/deferred_part.h"

#include <algorithm>
#include <map>

namespace pravo::runtime {

DeferredPart::DeferredPart(const Order& order, const Deferrals& deferrals) : order_(order) {
  if (deferrals.empty()) return;
  const DependencyGraph& graph = order.graph;
  origins_.assign(graph.size(), kNoOrigin);
  const auto named = [&](const std::string& name) {
    names_.push_back(name);
    return static_cast<uint32_t>(names_.size() - 1);
  };
  for (const std::string& block : deferrals.blocks) add(graph.find(block), named(block));
  for (uint32_t m = 1; m < order.modules.size(); ++m)
    if (std::ranges::count(deferrals.modules, order.modules[m].address) > 0)
      add_module(m, named(order.modules[m].address));
  for (const std::string& text : deferrals.instances) {
    instances_.insert(text);
    const std::optional<InstanceAddress> address = order.modules.program().addresses->parse_instance(text);
    const NodeIndex node = address ? graph.find_or_match(address->resource.static_text(), "") : kNoNode;
    if (node == kNoNode || !partly_.insert(node).second) continue;
    const uint32_t origin = named(text);
    for (const NodeIndex user : graph[node].needed_by) add(user, origin);
  }
  spread();
}

void DeferredPart::add(NodeIndex node, uint32_t origin) {
  if (node == kNoNode || origins_[node] != kNoOrigin) return;
  origins_[node] = origin;
  unvisited_.push_back(node);
}

void DeferredPart::add_module(uint32_t module, uint32_t origin) {
  if (module == UINT32_MAX || !modules_.insert(module).second) return;
  for (uint32_t r = 0; r < order_.modules.body(module).resources.size(); ++r)
    add(order_.graph.resource(module, r), origin);
  for (const NodeIndex value : order_.graph.values_in(module)) add(value, origin);
  for (const uint32_t child : order_.modules[module].children) add_module(child, origin);
}

void DeferredPart::spread() {
  const DependencyGraph& graph = order_.graph;
  // A resource that is changed without its actions would miss its events.
  std::multimap<NodeIndex, NodeIndex> triggers;
  for (NodeIndex n = 0; n < graph.size(); ++n)
    for (const NodeIndex need : graph.trigger_needs(n)) triggers.emplace(need, n);
  std::multimap<NodeIndex, uint32_t> scopes;
  for (uint32_t m = 1; m < order_.modules.size(); ++m) scopes.emplace(graph.scope_of(m), m);
  while (!unvisited_.empty()) {
    const NodeIndex n = unvisited_.back();
    unvisited_.pop_back();
    for (const NodeIndex user : graph[n].needed_by) add(user, origins_[n]);
    for (auto [at, end] = triggers.equal_range(n); at != end; ++at) add(at->second, origins_[n]);
    for (auto [at, end] = scopes.equal_range(n); at != end; ++at) add_module(at->second, origins_[n]);
  }
}

bool DeferredPart::has(NodeIndex resource, const InstanceAddress& instance) const {
  if (empty()) return false;
  if (has(resource) || (!instances_.empty() && instances_.contains(instance.to_string()))) return true;
  if (resource != kNoNode || instance.resource.module->is_root()) return false;
  const std::string module = instance.resource.module->static_text() + '.';
  return std::ranges::any_of(modules_, [&](uint32_t m) { return module.starts_with(order_.modules[m].address + '.'); });
}

}  // namespace pravo::runtime
