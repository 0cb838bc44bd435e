#include "runtime/exec/core/completion.h"

#include <unordered_set>
#include <utility>

namespace pravo::runtime {

Completion::Completion(const Order& order, Scheduler& scheduler, std::function<void(NodeIndex)> on_complete)
    : modules_(order.modules),
      graph_(order.graph),
      scheduler_(scheduler),
      on_complete_(std::move(on_complete)),
      nodes_(graph_.size()),
      calls_open_(modules_.size()),
      module_complete_(modules_.size()) {
  for (NodeIndex n = 0; n < graph_.size(); ++n) {
    const bool waits_for_module = graph_[n].module != UINT32_MAX && !graph_.is_ephemeral(n);
    nodes_[n].open = static_cast<uint32_t>(graph_[n].needs.size()) + (waits_for_module ? 1 : 0);
  }
  for (NodeIndex n = 0; n < graph_.size(); ++n)
    if (nodes_[n].open == 0) complete_node(n);
}

void Completion::add_work(NodeIndex node, uint32_t count) {
  if (!graph_.is_ephemeral(node)) nodes_[node].open += count;
}

void Completion::finish_work(NodeIndex node) {
  if (graph_.is_ephemeral(node)) return;
  PRAVOC_CHECK(nodes_[node].open > 0);
  if (--nodes_[node].open == 0) complete_node(node);
}

void Completion::finish_call(uint32_t module) {
  PRAVOC_CHECK(calls_open_[module] > 0);
  if (--calls_open_[module] == 0 && module_complete_[modules_[module].parent]) complete_module(module);
}

void Completion::complete_module(uint32_t first) {
  std::vector<uint32_t> todo{first};
  while (!todo.empty()) {
    const uint32_t m = todo.back();
    todo.pop_back();
    module_complete_[m] = true;
    for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r) finish_work(graph_.resource(m, r));
    for (const NodeIndex value : graph_.values_in(m)) finish_work(value);
    for (const uint32_t child : modules_[m].children)
      if (child != UINT32_MAX && calls_open_[child] == 0 && !module_complete_[child]) todo.push_back(child);
  }
}

void Completion::complete_node(NodeIndex first) {
  std::vector<NodeIndex> todo{first};
  while (!todo.empty()) {
    const NodeIndex n = todo.back();
    todo.pop_back();
    if (std::exchange(nodes_[n].complete, true)) continue;
    if (graph_[n].is_resource() && !graph_.is_ephemeral(n)) on_complete_(n);
    if (nodes_[n].event != kNoEvent) scheduler_.signal(nodes_[n].event);
    for (const NodeIndex user : graph_[n].needed_by)
      if (--nodes_[user].open == 0) todo.push_back(user);
  }
}

bool Completion::await(TaskId task, NodeIndex node) {
  if (is_complete(node)) return true;
  const EventId completed = event(node);
  scheduler_.wait(task, {&completed, 1});
  return false;
}

EventId Completion::event(NodeIndex node) {
  if (nodes_[node].event == kNoEvent) {
    nodes_[node].event = scheduler_.new_event();
    if (nodes_[node].complete) scheduler_.signal(nodes_[node].event);
  }
  return nodes_[node].event;
}

void Completion::detach(NodeIndex node) {
  nodes_[node].detached = true;
  complete_node(node);
}

void Completion::block(NodeIndex first) {
  for (std::vector<NodeIndex> todo{first}; !todo.empty();) {
    const NodeIndex n = todo.back();
    todo.pop_back();
    if (!nodes_[n].detached && !std::exchange(nodes_[n].blocked, true))
      todo.insert(todo.end(), graph_[n].needed_by.begin(), graph_[n].needed_by.end());
  }
}

void Completion::fail(NodeIndex node) {
  nodes_[node].failed = true;
  for (const NodeIndex user : graph_[node].needed_by)
    if (!nodes_[user].blocked) block(user);
}

void Completion::fail_instance(NodeIndex resource) {
  if (std::exchange(nodes_[resource].failed, true)) return;
  for (const NodeIndex user : graph_[resource].needed_by)
    if (graph_[user].kind != DependencyNode::Kind::Instance) block(user);
}

bool Completion::has_other_failed_dependency(NodeIndex node, NodeIndex ignored) const {
  std::unordered_set<NodeIndex> seen{ignored};
  for (std::vector<NodeIndex> todo = graph_[node].needs; !todo.empty();) {
    const NodeIndex n = todo.back();
    todo.pop_back();
    if (!has_failed(n) || !seen.insert(n).second) continue;
    if (nodes_[n].failed) return true;
    todo.insert(todo.end(), graph_[n].needs.begin(), graph_[n].needs.end());
  }
  return false;
}

void Completion::fail_module(uint32_t module) {
  std::vector<uint32_t> todo{module};
  while (!todo.empty()) {
    const uint32_t m = todo.back();
    todo.pop_back();
    for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r) fail(graph_.resource(m, r));
    for (const NodeIndex value : graph_.values_in(m)) fail(value);
    for (const uint32_t child : modules_[m].children)
      if (child != UINT32_MAX) todo.push_back(child);
  }
}

}  // namespace pravo::runtime
