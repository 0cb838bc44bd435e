#include "runtime/exec/plan/incremental/upstream.h"

#include "ir/program/walk.h"
#include "runtime/exec/conditions/conditions.h"

namespace pravo::runtime {

namespace {

std::vector<NodeIndex> nodes_of_conditions(const Order& order, uint32_t module) {
  const DependencyGraph& graph = order.graph;
  const ModuleBody& body = order.modules.body(module);
  std::vector<NodeIndex> nodes;
  for (const VariableInfo& variable : body.variables)
    if (!variable.validations.empty()) nodes.push_back(graph.of_value(module, variable.inst));
  for (const OutputInfo& output : body.outputs)
    if (!output.preconditions.empty()) nodes.push_back(graph.of_value(module, output.inst));
  for (const CheckInfo& check : body.checks) nodes.push_back(graph.of_value(module, check.inst));
  for (uint32_t r = 0; r < body.resources.size(); ++r) {
    const NodeIndex self = graph.resource(module, r);
    for (const InstId condition : body.resources[r].conditions)
      nodes.push_back(is_postcondition(body, condition) ? self : graph.needs_of(self));
  }
  // A specification's constraints on pending values are lowered to locals.
  if (graph.orders_instances())
    for (const InstId id : top_insts(body))
      if (body.inst(id).kind == OpKind::Local) nodes.push_back(graph.of_value(module, id));
  // The call's `count` decides whether they are evaluated.
  if (!nodes.empty()) nodes.push_back(graph.scope_of(module));
  return nodes;
}

}  // namespace

std::vector<bool> upstream_of_conditions(const Order& order) {
  std::vector<bool> found(order.graph.size());
  for (uint32_t m = 0; m < order.modules.size(); ++m)
    for (std::vector<NodeIndex> todo = nodes_of_conditions(order, m); !todo.empty();) {
      const NodeIndex node = todo.back();
      todo.pop_back();
      if (node == kNoNode || found[node]) continue;
      found[node] = true;
      todo.insert(todo.end(), order.graph[node].needs.begin(), order.graph[node].needs.end());
    }
  return found;
}

UpstreamSearch::UpstreamSearch(const Order& order) : order_(order) {
  for (uint32_t m = 1; m < order.modules.size(); ++m) {
    if (const NodeIndex whole = order.graph.whole_of(m); whole != kNoNode) exported_.insert(whole);
    for (const OutputInfo& output : order.modules.body(m).outputs)
      if (const NodeIndex node = order.graph.of_value(m, output.inst); node != kNoNode) exported_.insert(node);
  }
}

uint32_t UpstreamSearch::child_towards(uint32_t outer, uint32_t inner) const {
  for (; inner != 0; inner = order_.modules[inner].parent)
    if (order_.modules[inner].parent == outer) return inner;
  return kNoIndex;
}

const ModuleInstance& UpstreamSearch::widen(const ModuleInstance& scope, NodeIndex node) const {
  uint32_t module = order_.graph[node].module;
  if (module == UINT32_MAX) return scope;
  if (exported_.contains(node)) module = order_.modules[module].parent;
  const ModuleInstance* around = &scope;
  while (around->static_module != module && child_towards(around->static_module, module) == kNoIndex)
    around = around->parent;
  return *around;
}

void UpstreamSearch::visit_within(const ModuleInstance& scope, const DependencyNode& resource, Visit visit) const {
  if (scope.static_module == resource.module) return visit(scope, resource.resource);
  const uint32_t call = order_.modules[child_towards(scope.static_module, resource.module)].call;
  for (const ModuleInstance* child : scope.children[call]) visit_within(*child, resource, visit);
}

void UpstreamSearch::search(NodeIndex first, const ModuleInstance& from, Visit visit) {
  std::vector<std::pair<NodeIndex, const ModuleInstance*>> todo{{first, &from}};
  while (!todo.empty()) {
    const auto [node, user] = todo.back();
    todo.pop_back();
    if (!order_.graph.involves_resources(node)) continue;
    const ModuleInstance& scope = widen(*user, node);
    if (!seen_.insert({node, scope.index}).second) continue;
    if (order_.graph[node].is_resource()) visit_within(scope, order_.graph[node], visit);
    for (const NodeIndex need : order_.graph[node].needs) todo.emplace_back(need, &scope);
  }
}

}  // namespace pravo::runtime
