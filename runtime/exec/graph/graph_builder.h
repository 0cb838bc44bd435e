// Builds an operation graph in time that is linear in the configuration: what many wait for together becomes a group of
// its own, as in DependencyGraph.
#pragma once

#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/exec/graph/operation_graph.h"

namespace pravo::runtime {

class GraphBuilder {
 public:
  explicit GraphBuilder(const DependencyGraph& graph) : graph_(graph), operations_(graph.size()) {}

  uint32_t add(OperationNode node);
  // An operation on an instance of a resource. All have to be there before somebody waits for the resource.
  uint32_t add(OperationNode node, NodeIndex resource);
  void connect(uint32_t from, uint32_t to) {
    if (from != to) nodes_[from].needs.push_back(to);
  }
  // Waits for what `other` waits for so far.
  void connect_like(uint32_t from, uint32_t other) {
    for (const uint32_t need : nodes_[other].needs) connect(from, need);
  }
  // Waits for all operations on a resource, or on those of a join.
  void connect_all(uint32_t from, NodeIndex needed);
  // As ExecutionGraph::Change::reference.
  void narrow(NodeIndex reference, uint32_t operation) { operations_[reference].push_back(operation); }
  // As ExecutionGraph::detached.
  void detach(std::vector<NodeIndex> nodes) { detached_ = std::move(nodes); }

  // Groups that stand for nothing or for a single operation are gone, nodes are sorted.
  OperationGraph finish();

 private:
  uint32_t group_of(NodeIndex needed);

  const DependencyGraph& graph_;
  std::vector<NodeIndex> detached_;
  std::vector<OperationNode> nodes_;
  std::vector<std::vector<uint32_t>> operations_;   // by resource
  std::unordered_map<NodeIndex, uint32_t> groups_;  // by resource or join
};

}  // namespace pravo::runtime
