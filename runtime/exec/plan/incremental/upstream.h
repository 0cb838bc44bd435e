// Searches the order graph for the resources that a change or a condition depends on.
#pragma once

#include <utility>
#include <vector>

#include <llvm/ADT/DenseSet.h>
#include <llvm/ADT/STLFunctionalExtras.h>

#include "runtime/exec/core/order.h"
#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

// By node: whether a condition, a validation, a check or a specification's constraint depends on it.
std::vector<bool> upstream_of_conditions(const Order& order);

// A node stands for a block in all instances of its module. This search stays in the module instance where it starts,
// until a reference leaves that instance.
class UpstreamSearch {
 public:
  using Visit = llvm::function_ref<void(const ModuleInstance&, uint32_t resource)>;

  explicit UpstreamSearch(const Order& order);

  // Visits `first`, which may be kNoNode, and what it depends on, except what an earlier search has covered.
  void search(NodeIndex first, const ModuleInstance& from, Visit visit);
  void reset() { seen_.clear(); }

 private:
  // The static module directly below `outer` that contains `inner`; kNoIndex if there is none.
  uint32_t child_towards(uint32_t outer, uint32_t inner) const;
  const ModuleInstance& widen(const ModuleInstance& scope, NodeIndex node) const;
  void visit_within(const ModuleInstance& scope, const DependencyNode& resource, Visit visit) const;

  const Order& order_;
  llvm::DenseSet<NodeIndex> exported_;  // outputs and whole modules, which a caller may name with any key
  llvm::DenseSet<std::pair<NodeIndex, uint32_t>> seen_;  // with the index of a module instance
};

}  // namespace pravo::runtime
