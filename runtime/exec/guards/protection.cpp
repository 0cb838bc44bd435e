#include "runtime/exec/guards/protection.h"

#include <algorithm>

#include "ir/diagnostics/guards.h"
#include "runtime/plan/object_parts.h"
#include "runtime/preflight/findings.h"

namespace pravo::runtime {

void object_for_protection(const FinishedPlan& with, std::span<Verdict> verdicts) {
  if (with.context.test != nullptr) return;
  for (Verdict& verdict : verdicts) {
    const InstanceChange& change = *verdict.destroy;
    if (!change.deposed.empty()) continue;
    const InstanceObject* record = prior_object(with.plan, change);
    const NodeIndex block = with.successor_of(change);
    const ResourceInfo* successor = block == kNoNode ? nullptr : &with.graph.info(block);
    const auto object = [&](Objection::Kind kind, bool is_proved) {
      verdict.objections.push_back({kind, is_proved, successor != nullptr ? successor->range : with.range_of(change)});
    };
    const auto earlier =
        change.has_moved() ? with.plan.addresses().parse_instance(change.previous_address) : std::nullopt;
    if (record != nullptr && record->prevent_destroy)
      object(Objection::Kind::Protection, true);
    else if (with.options.is_protected_in_base &&
             with.options.is_protected_in_base(earlier.value_or(change.address).resource))
      object(Objection::Kind::ProtectionInBase, true);
    else if (successor != nullptr && successor->prevent_destroy)
      object(Objection::Kind::ProtectedSuccessor, with.plan.review.proved_renames.contains(change.address.to_string()));
  }
}

void report_unused_allowances(const FinishedPlan& with, Diagnostics& diags) {
  // Another round may have the destroy.
  if (with.options.allows_deferral || with.plan.is_limited() || with.plan.mode == PlanMode::RefreshOnly) return;
  const auto overwrites = [&](const InstanceChange& change) {
    return std::ranges::contains(with.plan.review.hazards, change.address, &Hazard::object) ||
           std::ranges::any_of(with.of_walk.all(), [&](const Diagnostic& d) {
             return preflight::takes_over(d) && d.address == change.address.to_string();
           });
  };
  for (const TargetAddress& allowed : with.plan.policy.allowed)
    if (std::ranges::none_of(with.plan.changes, [&](const InstanceChange& change) {
          return allowed.contains(change.address) && (is_destroy(change.action) || overwrites(change));
        }))
      diags.emit({}, diag::AllowDestroyUnused, allowed.to_string());
}

size_t count_outdated_protections(const Plan& plan, const passes::DependencyGraph& graph) {
  if (plan.mode != PlanMode::Normal || plan.applyable()) return 0;
  return static_cast<size_t>(std::ranges::count_if(plan.changes, [&](const InstanceChange& change) {
    const InstanceObject* record = prior_object(plan, change);
    const NodeIndex block = declared_block(graph, change.address.resource);
    return record != nullptr && block != kNoNode && !graph.info(block).prevent_destroy_if.valid() &&
           record->prevent_destroy != graph.info(block).prevent_destroy;
  }));
}

}  // namespace pravo::runtime
