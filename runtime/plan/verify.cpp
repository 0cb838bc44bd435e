#include "runtime/plan/verify.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>
#include <llvm/ADT/DenseSet.h>

#include "ir/diagnostics/runtime.h"

namespace pravo::runtime {

namespace {

// Each of these returns a description of the violation, or an empty string.

std::string verify_prior_state(const State& state, const PlanFacts& facts) {
  if (facts.object_count && *facts.object_count != count_objects(state))
    return fmt::format("it starts from {} objects instead of {}", count_objects(state), *facts.object_count);
  std::string out;
  state.for_each([&](const StateResource& resource) {
    auto unordered = [](const StateInstance& a, const StateInstance& b) { return !(a.key < b.key); };
    if (std::ranges::adjacent_find(resource.instances, unordered) != resource.instances.end())
      out = fmt::format("the instances of `{}` are duplicated or out of order", resource.address.to_string());
  });
  return out;
}

std::string verify_changes(const Plan& plan, const PlanFacts& facts, llvm::DenseSet<const InstanceObject*>& covered) {
  const InstanceChange* previous = nullptr;
  for (const InstanceChange& change : plan.changes) {
    auto violation = [&](std::string_view what) { return fmt::format("`{}` {}", change.address.to_string(), what); };
    if (previous != nullptr) {
      const auto order = std::tie(previous->address, previous->deposed) <=> std::tie(change.address, change.deposed);
      if (std::is_gteq(order)) return violation(std::is_eq(order) ? "has more than one change" : "is out of order");
    }
    previous = &change;
    if (change.address.resource.mode != ResourceMode::Managed) continue;
    const InstanceObject* object = prior_object(plan, change);
    if (object != nullptr && change.action == Action::Create) return violation("would be created although it exists");
    if (object == nullptr && change.action != Action::Create) return violation("has a change but no prior object");
    if (object != nullptr) covered.insert(object);
    const bool removes = change.action == Action::Delete || change.action == Action::Forget;
    if (!removes && !change.deposed.empty()) return violation("has a deposed object that would not be removed");
    if (removes && change.deposed.empty() && plan.mode == PlanMode::Normal && facts.is_configured &&
        facts.is_configured(change.address))
      return violation("would be removed although it is still configured");
  }
  return {};
}

std::string verify_coverage(const Plan& plan, const PlanFacts& facts,
                            const llvm::DenseSet<const InstanceObject*>& covered) {
  if (plan.mode == PlanMode::RefreshOnly || (plan.partial() && !facts.is_selected)) return {};
  if (covered.size() == count_objects(plan.prior)) return {};
  for (const StateResource* resource : plan.prior.address_order()) {
    if (resource->address.mode != ResourceMode::Managed) continue;
    for (const StateInstance& instance : resource->instances) {
      bool complete = !instance.current || covered.contains(&*instance.current);
      for (const auto& [key, object] : instance.deposed) complete &= plan.partial() || covered.contains(&object);
      const InstanceAddress address{resource->address, instance.key};
      if (!complete && (!plan.partial() || facts.is_selected(address)))
        return fmt::format("`{}` is in the state but not accounted for", address.to_string());
    }
  }
  return {};
}

}  // namespace

size_t count_objects(const State& state) {
  size_t count = 0;
  state.for_each([&](const StateResource& resource) {
    if (resource.address.mode != ResourceMode::Managed) return;
    for (const StateInstance& instance : resource.instances)
      count += (instance.current ? 1 : 0) + instance.deposed.size();
  });
  return count;
}

bool verify_plan(const Plan& plan, const PlanFacts& facts, Diagnostics& diags) {
  llvm::DenseSet<const InstanceObject*> covered;
  std::string violation = verify_prior_state(plan.prior, facts);
  if (violation.empty()) violation = verify_changes(plan, facts, covered);
  if (violation.empty()) violation = verify_coverage(plan, facts, covered);
  if (!violation.empty()) diags.emit({}, diag::InconsistentPlan, violation);
  return violation.empty();
}

}  // namespace pravo::runtime
