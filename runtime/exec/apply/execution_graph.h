// The execution graph of an apply: its operations, and the order that destroys impose on them beyond the order graph
// (docs/internals/order.md). It is built before anything runs and has no cycle. `apply`
// executes it and `graph` prints it.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "runtime/exec/core/recorded_dependencies.h"
#include "runtime/exec/providers/provider_pool.h"
#include "runtime/plan/name_handover.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

using StageId = uint32_t;
inline constexpr StageId kNoStage = UINT32_MAX;

struct ExecutionGraph {
  // Operations of one resource that have the same action and dependencies, so that edges do not multiply by instances.
  // A stage without operations only passes order on.
  struct Stage {
    std::string name;
    uint32_t operations = 0;
    std::vector<StageId> next;  // these wait for all of its operations, and do not run if one fails
  };
  using DestroyId = uint32_t;
  static constexpr DestroyId kNoDestroy = UINT32_MAX;
  // The create, update or read of a configured instance, or its no-op. The two halves of a replacement are ordered per
  // instance, not through stages.
  struct Change {
    const InstanceChange* change = nullptr;
    StageId stage = kNoStage;
    DestroyId replaced = kNoDestroy;        // the other half of a replacement
    std::vector<DestroyId> followers = {};  // these wait for it, and do not run if it fails
    // The Instance node of its key, if that waits only for the changes with this key. To wait for the other instances
    // too would close a cycle through a provider configuration.
    NodeIndex reference = kNoNode;

    bool waits_for_replaced() const { return change->action == Action::DeleteThenCreate; }
  };
  struct Destroy {
    const InstanceChange* change = nullptr;
    StageId stage = kNoStage;
    ProviderUse provider;
    bool last = false;     // as with create_before_destroy
    bool follows = false;  // it is among the followers of a change
  };

  std::vector<Stage> stages;  // empty if the plan destroys nothing and hands over no name
  std::vector<Change> changes;
  std::vector<Destroy> destroys;
  std::vector<NodeIndex> detached;  // sorted Import nodes that wait for nothing, because that would close a cycle
};

// The result refers to the plan.
ExecutionGraph build_execution_graph(const Plan& plan, Order& order, RecordedDependencies& dependencies,
                                     std::span<const NameHandover> handovers = {});

// The proved handovers whose order would close a cycle.
std::vector<const NameHandover*> find_late_handovers(const Plan& plan, Order& order,
                                                     std::span<const NameHandover> handovers);

// The invocations of `before_` events that depend on something that has to wait for their resource's change. A plan
// with one of them cannot be applied.
std::vector<const ActionInvocation*> find_cyclic_invocations(const Plan& plan, Order& order,
                                                             std::span<const NameHandover> handovers);

}  // namespace pravo::runtime
