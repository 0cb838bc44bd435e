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

class Staging {
 public:
  Staging(const RunContext& context, provider::Registry& providers, const PlanOptions& options)
      : order_(*context.order), providers_(providers), options_(options) {}

  // False if all of them are deferred already.
  bool add(const std::vector<Obstacle>& obstacles);
  // See companions.h. False if there is none.
  bool add_companions(const Plan& plan, std::span<const NameHandover> handovers,
                      const std::set<NodeIndex>& volatile_blocks, Diagnostics& diags);
  Deferrals deferrals() const;

 private:
  std::string address_of(const Obstacle& obstacle) const;
  DeferredChange describe_block(NodeIndex resource) const;
  void describe(Deferrals& deferrals) const;

  Order& order_;
  provider::Registry& providers_;
  const PlanOptions& options_;
  std::map<std::string, Obstacle> obstacles_;  // by address_of()
};

}  // namespace pravo::runtime
