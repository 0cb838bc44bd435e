// Tracks when a node of the dependency graph is complete, over all instances of its module, and which nodes must not
// start because a dependency failed.
#pragma once

#include <functional>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/exec/core/scheduler.h"

namespace pravo::runtime {

class Completion {
 public:
  // A node is complete when its own work is done and its dependencies are complete, so order passes through blocks that
  // have nothing to do. Ephemeral resources are opened on demand and have no work of their own. `on_complete` is called
  // once for every other resource, before its dependents go on.
  Completion(const Order& order, Scheduler& scheduler, std::function<void(NodeIndex)> on_complete);

  // --- work on a node: finding the instances of a resource, each instance, and a value in each module instance
  void add_work(NodeIndex node, uint32_t count);
  void finish_work(NodeIndex node);

  // --- a node stays open while its module may get more instances
  void begin_call(uint32_t module) { ++calls_open_[module]; }
  void finish_call(uint32_t module);
  void finish_root() { complete_module(0); }
  bool has_all_instances(uint32_t module) const { return module_complete_[module]; }

  // kNoNode is always complete.
  bool is_complete(NodeIndex node) const { return node == kNoNode || nodes_[node].complete; }
  // False: the task is run again when the node is complete.
  bool await(TaskId task, NodeIndex node);
  EventId event(NodeIndex node);
  // Completes a node without work of its own, whatever becomes of its dependencies.
  void detach(NodeIndex node);

  // --- failures
  void fail(NodeIndex node);
  // Like fail(), but references to single instances are left for the caller to decide.
  void fail_instance(NodeIndex resource);
  // Everything in a module and below it.
  void fail_module(uint32_t module);
  bool has_failed_dependency(NodeIndex node) const { return nodes_[node].blocked; }
  bool has_failed(NodeIndex node) const { return nodes_[node].failed || nodes_[node].blocked; }
  // Whether a failure other than that of `ignored` has blocked the node.
  bool has_other_failed_dependency(NodeIndex node, NodeIndex ignored) const;

 private:
  struct Node {
    uint32_t open = 0;
    EventId event = kNoEvent;
    bool complete = false;
    bool failed = false;
    bool blocked = false;
    bool detached = false;
  };
  void block(NodeIndex first);
  void complete_module(uint32_t first);
  void complete_node(NodeIndex first);

  const StaticModules& modules_;
  const DependencyGraph& graph_;
  Scheduler& scheduler_;
  std::function<void(NodeIndex)> on_complete_;
  std::vector<Node> nodes_;
  std::vector<uint32_t> calls_open_;   // by module: instances of its parent that have not expanded the call
  std::vector<bool> module_complete_;  // by module: all its instances are known
};

}  // namespace pravo::runtime
