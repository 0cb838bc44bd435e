// The part of a configuration that a round of a staged apply leaves out: the deferred blocks, modules and instances,
// and all that depends on them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/plan/deferrals.h"

namespace pravo::runtime {

class DeferredPart {
 public:
  DeferredPart(const Order& order, const Deferrals& deferrals);

  bool empty() const { return origins_.empty(); }
  // With all its instances. The node may be kNoNode.
  bool has(NodeIndex node) const { return !empty() && node != kNoNode && origins_[node] != kNoOrigin; }
  // Whether it or any of its instances is deferred.
  bool touches(NodeIndex node) const { return has(node) || partly_.contains(node); }
  // `resource` is kNoNode for an object that is no longer declared.
  bool has(NodeIndex resource, const InstanceAddress& instance) const;
  // The address in Deferrals that a deferred node goes back to.
  const std::string& origin(NodeIndex node) const { return names_[origins_[node]]; }

 private:
  static constexpr uint32_t kNoOrigin = UINT32_MAX;

  void add(NodeIndex node, uint32_t origin);
  void add_module(uint32_t module, uint32_t origin);
  void spread();

  const Order& order_;
  std::vector<std::string> names_;
  std::vector<uint32_t> origins_;  // by node, an index in names_
  std::set<uint32_t> modules_;
  std::vector<NodeIndex> unvisited_;
  std::set<NodeIndex> partly_;
  std::set<std::string> instances_;
};

}  // namespace pravo::runtime
