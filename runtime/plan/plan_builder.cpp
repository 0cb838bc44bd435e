#include "runtime/plan/plan_builder.h"

#include <algorithm>
#include <tuple>

namespace pravo::runtime {

namespace {

bool is_planned_earlier(const ActionInvocation& a, const ActionInvocation& b) {
  if (a.address != b.address || !a.trigger || !b.trigger) return a.address < b.address;
  const auto order = [](const LifecycleTrigger& t) {
    return std::tie(t.resource, t.deposed, t.block, t.position, t.event);
  };
  return order(*a.trigger) < order(*b.trigger);
}

}  // namespace

void PlanBuilder::confirm_no_op(size_t index, const Value& value, const Value& identity) {
  InstanceChange& change = plan_.changes[index];
  change.before = change.after = value;
  change.before_identity = change.after_identity = identity;
  change.unread = false;
}

Plan& PlanBuilder::finish() {
  const auto by_address = [](const InstanceChange& a, const InstanceChange& b) {
    if (const auto order = a.address <=> b.address; std::is_neq(order)) return std::is_lt(order);
    return a.deposed < b.deposed;
  };
  if (!std::ranges::is_sorted(plan_.changes, by_address)) std::ranges::sort(plan_.changes, by_address);
  std::ranges::sort(plan_.drift, by_address);
  std::ranges::sort(plan_.outputs, {}, &OutputChange::name);
  // The round that destroys the object plans these again.
  for (const InstanceChange& change : plan_.changes)
    if (change.keeps_deposed)
      std::erase_if(plan_.invocations, [&](const ActionInvocation& one) {
        return one.trigger && is_of_destroy(one.trigger->event) && one.trigger->resource == change.address;
      });
  std::ranges::sort(plan_.invocations, is_planned_earlier);
  plan_.unread = static_cast<uint64_t>(std::ranges::count(plan_.changes, true, &InstanceChange::unread));
  return plan_;
}

}  // namespace pravo::runtime
