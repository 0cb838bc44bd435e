// What keeps a block from being planned until other changes are applied.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/plan/deferrals.h"

namespace pravo::runtime {

struct Obstacle {
  // One of these three.
  NodeIndex resource = kNoNode;
  uint32_t module = UINT32_MAX;
  std::optional<InstanceAddress> instance{};

  DeferralReason reason = DeferralReason::DeferredPrerequisite;
  NodeIndex awaited = kNoNode;  // what has to be applied first; kNoNode if only the provider knows
  std::string why{};
  std::vector<std::string> path{};
};

struct FoundObstacles {
  std::vector<Obstacle> all;
  // Indexes of the walk's diagnostics.
  std::set<size_t> errors;    // that a later round may not have
  std::set<size_t> hopeless;  // of unknown values that no planned change makes known

  // Of a round that defers something: the blocks with a new object whose arguments differ in every plan.
  std::set<NodeIndex> volatile_blocks;
};

// The kinds of error that a walk has met.
struct WalkErrors {
  bool has_obstacles = false;
  bool has_conflicts = false;  // with a deferred object; they may go away if their subject waits too
  bool has_failures = false;
};

}  // namespace pravo::runtime
