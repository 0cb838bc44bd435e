#include "runtime/exec/guards/stalls.h"

#include <algorithm>
#include <unordered_set>

#include "ir/diagnostics/actions.h"
#include "ir/diagnostics/staging.h"
#include "runtime/exec/apply/execution_graph.h"

namespace pravo::runtime {

// One message for each place in the source.
void report_action_cycles(const FinishedPlan& with, Diagnostics& diags) {
  std::unordered_set<const TriggeredActionInfo*> reported;
  for (const ActionInvocation* invocation : find_cyclic_invocations(with.plan, *with.context.order, with.handovers)) {
    const LifecycleTrigger& trigger = *invocation->trigger;
    const ResourceInfo& resource = with.graph.info(with.graph.find(trigger.resource.resource.static_text()));
    const TriggeredActionInfo& named = resource.action_triggers[trigger.block].actions[trigger.position];
    if (reported.insert(&named).second)
      diags.emit(named.range, diag::ActionCycle, invocation->address.to_string(), trigger.resource.to_string());
  }
}

// What the deferred blocks wait for may itself wait for them, as an orphan that they use does.
void refuse_idle_round(const FinishedPlan& with, Diagnostics& diags) {
  // These plans are never applied.
  if (with.options.upstream != nullptr || with.options.survey != nullptr) return;
  const Plan& plan = with.plan;
  const auto changes_object = [](const InstanceChange& one) { return one.is_news() && one.action != Action::Read; };
  if (plan.deferrals.empty() || std::ranges::any_of(plan.changes, changes_object)) return;
  std::vector<std::string> addresses;
  addresses.reserve(plan.deferrals.changes.size());
  for (const DeferredChange& change : plan.deferrals.changes) addresses.push_back(change.address);
  diags.emit({}, diag::DeferralStalled, choices({}, std::move(addresses)))
      .help("this round changes no object; apply what the deferred blocks wait for with `-target`");
}

}  // namespace pravo::runtime
