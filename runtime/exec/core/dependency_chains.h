// For `-timings`: the longest chain of finished work behind each node of the order graph. The scheduler alone misses a
// dependency that ended before its dependent got a slot.
#pragma once

#include <unordered_map>

#include "passes/order/dependencies.h"
#include "runtime/support/activity.h"

namespace pravo::runtime {

class DependencyChains {
 public:
  explicit DependencyChains(const passes::DependencyGraph& graph) : graph_(graph) {}

  // An instance of the resource ends the current chain.
  void finish(passes::NodeIndex resource);
  // Continues the longest chain of the resource's dependencies.
  void follow(passes::NodeIndex resource) const;

 private:
  const passes::DependencyGraph& graph_;
  std::unordered_map<passes::NodeIndex, const Span*> chains_;
};

}  // namespace pravo::runtime
