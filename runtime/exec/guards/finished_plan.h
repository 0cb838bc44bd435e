// What a guard may look at.
#pragma once

#include <span>

#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/plan/name_handover.h"
#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

struct FinishedPlan {
  const Plan& plan;
  const RunContext& context;
  const PlanOptions& options;
  provider::Registry& providers;  // only for their schemas
  std::span<const NameHandover> handovers;
  const Diagnostics& of_walk;
  const passes::DependencyGraph& graph = context.order->graph;

  preflight::ObjectIdentifier identifier() const { return {context.preflight, providers}; }
  // Of its block; none if that is gone.
  SourceRange range_of(const InstanceChange& change) const {
    const NodeIndex block = declared_block(graph, change.address.resource);
    return block == kNoNode ? SourceRange() : graph.info(block).range;
  }
};

}  // namespace pravo::runtime
