#include "runtime/plan/action_invocation.h"

#include <algorithm>
#include <array>
#include <tuple>

namespace pravo::runtime {

namespace {

constexpr std::array<std::string_view, 6> kTriggerEventTexts{"BeforeCreate", "AfterCreate",   "BeforeUpdate",
                                                             "AfterUpdate",  "BeforeDestroy", "AfterDestroy"};

}  // namespace

std::string_view trigger_event_text(TriggerEvent event) { return kTriggerEventTexts[static_cast<size_t>(event)]; }

std::optional<TriggerEvent> find_trigger_event(std::string_view text) {
  const auto found = std::ranges::find(kTriggerEventTexts, text);
  if (found == kTriggerEventTexts.end()) return std::nullopt;
  return static_cast<TriggerEvent>(found - kTriggerEventTexts.begin());
}

InvocationsByResource group_by_resource(std::span<const ActionInvocation> invocations, TriggeredBy operation) {
  InvocationsByResource groups;
  for (const ActionInvocation& invocation : invocations)
    if (invocation.trigger && is_of_destroy(invocation.trigger->event) == (operation == TriggeredBy::Destroy))
      groups[invocation.trigger->resource.to_string()].push_back(&invocation);
  for (auto& group : groups)
    std::ranges::sort(group.second, {}, [](const ActionInvocation* invocation) {
      const LifecycleTrigger& trigger = *invocation->trigger;
      return std::tuple(!is_before(trigger.event), trigger.block, trigger.position);
    });
  return groups;
}

}  // namespace pravo::runtime
