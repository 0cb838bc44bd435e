// What a guard may look at.
#pragma once

#include <span>

#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/plan/name_handover.h"
#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

// A destroy and a create that a move would join.
struct Rename {
  enum class Evidence : uint8_t {
    Proof,
    Resemblance,
    // No move is proposed for these.
    Several,     // it has equal arguments, but so may other objects
    InDocument,  // a text held the old value and will hold the new one, but perhaps for another tenant
    Ambiguous,   // another destroy or create fits as well
  };

  const InstanceChange* destroy;
  const InstanceChange* create;
  Evidence evidence;
};

struct FinishedPlan {
  const Plan& plan;
  const RunContext& context;
  const PlanOptions& options;
  provider::Registry& providers;  // only for their schemas
  std::span<const NameHandover> handovers;
  const Diagnostics& of_walk;
  std::span<const Rename> renames{};
  const passes::DependencyGraph& graph = context.order->graph;

  preflight::ObjectIdentifier identifier() const { return {context.preflight, providers}; }
  // Of its block; none if that is gone.
  SourceRange range_of(const InstanceChange& change) const {
    const NodeIndex block = declared_block(graph, change.address.resource);
    return block == kNoNode ? SourceRange() : graph.info(block).range;
  }
  // The block of the create that looks like the destroyed object; kNoNode if there is none.
  NodeIndex successor_of(const InstanceChange& destroy) const {
    if (plan.review.renames.empty()) return kNoNode;
    const auto found = plan.review.renames.find(destroy.address.to_string());
    const auto to = found == plan.review.renames.end() ? std::nullopt : plan.addresses().parse_instance(found->second);
    return to ? graph.find_or_match(to->resource.static_text(), "") : kNoNode;
  }
};

}  // namespace pravo::runtime
