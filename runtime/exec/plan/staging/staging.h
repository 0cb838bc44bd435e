// Decides what a plan leaves to a later round, from the obstacles that its walks find.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "runtime/exec/core/run_context.h"
#include "runtime/exec/plan/staging/obstacle.h"
#include "runtime/plan/name_handover.h"

namespace pravo::runtime {

WalkErrors errors_of_walk(const Diagnostics& diags, const FoundObstacles& found);

class Staging {
 public:
  Staging(const RunContext& context, provider::Registry& providers, const PlanOptions& options)
      : order_(*context.order), providers_(providers), options_(options), refactorings_(context.refactorings) {}

  // These two return whether they have deferred more, so that the plan has to be walked again.
  bool add(const std::vector<Obstacle>& obstacles);
  bool add_companions(const Plan& plan, std::span<const NameHandover> handovers, const FoundObstacles& found,
                      bool has_conflicts, Diagnostics& diags);
  Deferrals deferrals() const;

 private:
  std::string address_of(const Obstacle& obstacle) const;
  DeferredChange describe_block(NodeIndex resource) const;
  void describe(Deferrals& deferrals) const;

  Order& order_;
  provider::Registry& providers_;
  const PlanOptions& options_;
  const Refactorings* refactorings_;
  std::map<std::string, Obstacle> obstacles_;  // by address_of()
};

}  // namespace pravo::runtime
