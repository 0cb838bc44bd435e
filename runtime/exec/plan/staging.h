// Decides what a plan leaves to a later round, from the obstacles that its walks find.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "runtime/exec/core/deferred_part.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/exec/plan/obstacle.h"

namespace pravo::runtime {

class Staging {
 public:
  Staging(const RunContext& context, provider::Registry& providers, const PlanOptions& options)
      : order_(*context.order), providers_(providers), options_(options) {}

  // False if all of them are deferred already.
  bool add(const std::vector<Obstacle>& obstacles);
  // Defers the changes of a plan that belong in one round with a deferred block. False if there is none. It reports
  // those that cannot wait.
  bool add_companions(const Plan& plan, Diagnostics& diags);
  Deferrals deferrals() const;

 private:
  std::string address_of(const Obstacle& obstacle) const;
  bool is_awaited(NodeIndex resource) const;
  bool add_companion(NodeIndex resource, std::string why);
  bool add_uncertain_replacements(const Plan& plan);
  bool add_recipients(const Plan& plan, const DeferredPart& part, Diagnostics& diags);
  bool add_triggers(const Plan& plan, const DeferredPart& part, Diagnostics& diags);
  DeferredChange describe_block(NodeIndex resource) const;
  void describe(Deferrals& deferrals) const;

  Order& order_;
  provider::Registry& providers_;
  const PlanOptions& options_;
  std::map<std::string, Obstacle> obstacles_;  // by address_of()
};

}  // namespace pravo::runtime
