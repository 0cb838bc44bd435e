// The order pass: the dependencies between resources, a topological order, and the liveness of ephemeral resources. It
// reads only what lowering gives. Plan, apply and `graph` all work from its result.
#pragma once

#include <memory>
#include <string>

#include "passes/order/ephemeral_shares.h"

namespace pravo::passes {

// It refers to the program. Liveness is computed on demand, so one thread at a time may use it.
struct Order {
  Order(const Program& program, const Refactorings* refactorings, EphemeralPolicy ephemerals)
      : policy(ephemerals),
        modules(program),
        configs(modules),
        graph(modules, configs, refactorings),
        uses(modules, configs, graph, policy),
        shares(modules, graph, uses, policy == EphemeralPolicy::Eager) {}
  Order(const Order&) = delete;
  Order& operator=(const Order&) = delete;

  ConfigIndex config_of(NodeIndex resource) const {
    return configs.of_resource(graph[resource].module, graph[resource].resource);
  }
  // What a provider configuration refers to; kNoNode unless that involves a resource.
  NodeIndex inputs_of(ConfigIndex index) const {
    if (index == kNoConfig || !configs[index].inst.valid()) return kNoNode;
    const NodeIndex node = graph.of_value(configs[index].module, configs[index].inst);
    return graph.involves_resources(node) ? node : kNoNode;
  }

  const EphemeralPolicy policy;
  const StaticModules modules;
  ProviderConfigs configs;  // a run adds those that only the state names
  const DependencyGraph graph;
  EphemeralUses uses;
  EphemeralShares shares;
};

// `refactorings` has the targets of `import` blocks; it is null for a program without any.
inline std::unique_ptr<Order> compute_order(const Program& program, const Refactorings* refactorings,
                                            EphemeralPolicy policy = EphemeralPolicy::Needed) {
  return std::make_unique<Order>(program, refactorings, policy);
}

// The text of `ir -print-after=order` (docs/internals/architecture.md).
std::string print_order(Order& order);

}  // namespace pravo::passes
