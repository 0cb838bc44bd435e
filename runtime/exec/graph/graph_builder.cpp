#include "runtime/exec/graph/graph_builder.h"

#include <algorithm>
#include <numeric>
#include <tuple>

#include <fmt/format.h>

namespace pravo::runtime {

uint32_t GraphBuilder::add(OperationNode node) {
  nodes_.push_back(std::move(node));
  return static_cast<uint32_t>(nodes_.size() - 1);
}

uint32_t GraphBuilder::add(OperationNode node, NodeIndex resource) {
  uint32_t id = add(std::move(node));
  operations_[resource].push_back(id);
  return id;
}

void GraphBuilder::connect_all(uint32_t from, NodeIndex needed) {
  if (needed == kNoNode) return;
  // A few edges are easier to read than a group.
  constexpr size_t kMostEdges = 16;
  std::vector<NodeIndex> parts{needed};
  for (size_t i = 0; i < parts.size(); ++i) {
    if (std::ranges::binary_search(detached_, parts[i])) continue;
    const DependencyNode& part = graph_[parts[i]];
    if (operations_[parts[i]].size() == 1)
      connect(from, operations_[parts[i]].front());
    else if (operations_[parts[i]].empty() && parts.size() + part.needs.size() <= kMostEdges)
      parts.insert(parts.end(), part.needs.begin(), part.needs.end());
    else
      connect(from, group_of(parts[i]));
  }
}

uint32_t GraphBuilder::group_of(NodeIndex first) {
  std::vector<NodeIndex> todo;
  auto group = [&](NodeIndex n) {
    auto [at, added] = groups_.try_emplace(n, static_cast<uint32_t>(nodes_.size()));
    if (added) {
      OperationNode node;
      node.kind = OperationNode::Kind::Group;
      node.address = graph_[n].is_resource() && !operations_[n].empty() ? graph_.address(n)
                                                                        : fmt::format("group {}", groups_.size());
      nodes_.push_back(std::move(node));
      todo.push_back(n);
    }
    return at->second;
  };
  uint32_t out = group(first);
  while (!todo.empty()) {
    NodeIndex n = todo.back();
    todo.pop_back();
    if (std::ranges::binary_search(detached_, n)) continue;
    uint32_t self = groups_.at(n);
    // Order passes through a resource that has nothing to do.
    if (!operations_[n].empty()) {
      nodes_[self].needs = operations_[n];
      continue;
    }
    for (NodeIndex part : graph_[n].needs) {
      const bool few = operations_[part].size() == 1;
      std::vector<uint32_t> to = few ? operations_[part] : std::vector<uint32_t>{group(part)};
      nodes_[self].needs.insert(nodes_[self].needs.end(), to.begin(), to.end());
    }
  }
  return out;
}

OperationGraph GraphBuilder::finish() {
  // Groups in an order in which each comes after those that it needs, depth first.
  const auto count = static_cast<uint32_t>(nodes_.size());
  auto is_group = [&](uint32_t n) { return nodes_[n].kind == OperationNode::Kind::Group; };
  std::vector<uint32_t> order;
  std::vector<bool> seen(count, false);
  std::vector<std::pair<uint32_t, size_t>> stack;
  for (uint32_t start = 0; start < count; ++start) {
    if (!is_group(start) || seen[start]) continue;
    seen[start] = true;
    stack.emplace_back(start, 0);
    while (!stack.empty()) {
      auto& [node, cursor] = stack.back();
      if (cursor == nodes_[node].needs.size()) {
        order.push_back(node);
        stack.pop_back();
        continue;
      }
      uint32_t next = nodes_[node].needs[cursor++];
      if (!is_group(next) || seen[next]) continue;
      seen[next] = true;
      stack.emplace_back(next, 0);
    }
  }
  // What stands in a group's place: itself, its only member, or nothing.
  constexpr uint32_t kNothing = UINT32_MAX;
  std::vector<uint32_t> stands_for(count);
  std::iota(stands_for.begin(), stands_for.end(), 0);
  auto settle = [&](uint32_t n) {
    std::vector<uint32_t>& needs = nodes_[n].needs;
    for (uint32_t& need : needs) need = stands_for[need];
    std::erase_if(needs, [&](uint32_t need) { return need == kNothing || need == n; });
    std::sort(needs.begin(), needs.end());
    needs.erase(std::unique(needs.begin(), needs.end()), needs.end());
  };
  for (uint32_t n : order) {
    settle(n);
    if (nodes_[n].needs.size() < 2) stands_for[n] = nodes_[n].needs.empty() ? kNothing : nodes_[n].needs.front();
  }
  for (uint32_t n = 0; n < count; ++n)
    if (!is_group(n)) settle(n);

  std::vector<uint32_t> kept;
  for (uint32_t n = 0; n < count; ++n)
    if (stands_for[n] == n) kept.push_back(n);
  auto place = [&](uint32_t n) {
    const OperationNode& node = nodes_[n];
    return std::tie(node.module, node.address, node.deposed, node.kind);
  };
  std::stable_sort(kept.begin(), kept.end(), [&](uint32_t a, uint32_t b) { return place(a) < place(b); });
  std::vector<uint32_t> new_index(count, 0);
  for (uint32_t i = 0; i < kept.size(); ++i) new_index[kept[i]] = i;
  OperationGraph out;
  for (uint32_t n : kept) {
    for (uint32_t& need : nodes_[n].needs) need = new_index[need];
    std::sort(nodes_[n].needs.begin(), nodes_[n].needs.end());
    out.nodes.push_back(std::move(nodes_[n]));
  }
  return out;
}

}  // namespace pravo::runtime
