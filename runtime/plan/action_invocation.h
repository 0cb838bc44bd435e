// What a plan says about one call of an action.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/program/address.h"
#include "ir/value/value.h"

namespace pravo::runtime {

enum class TriggerEvent : uint8_t { BeforeCreate, AfterCreate, BeforeUpdate, AfterUpdate, BeforeDestroy, AfterDestroy };

constexpr bool is_before(TriggerEvent event) {
  return event == TriggerEvent::BeforeCreate || event == TriggerEvent::BeforeUpdate ||
         event == TriggerEvent::BeforeDestroy;
}
constexpr bool is_of_destroy(TriggerEvent event) {
  return event == TriggerEvent::BeforeDestroy || event == TriggerEvent::AfterDestroy;
}

// As Terraform's JSON has it: "BeforeCreate".
std::string_view trigger_event_text(TriggerEvent event);
std::optional<TriggerEvent> find_trigger_event(std::string_view text);

// The place in a resource's `lifecycle` block that asks for an invocation.
struct LifecycleTrigger {
  InstanceAddress resource;
  TriggerEvent event = TriggerEvent::BeforeCreate;
  uint32_t block = 0;     // among the resource's `action_trigger` blocks
  uint32_t position = 0;  // in the block's `actions`
  std::string deposed{};  // of a destroy event: the key of the object; empty: the current one
};

struct ActionInvocation {
  InstanceAddress address;
  std::string provider;  // as ProviderConfigAddress
  // An object of the schema's type with its sensitive marks. It may hold unknown parts; write-only ones are null.
  Value config;
  std::optional<LifecycleTrigger> trigger;  // none: -invoke asks for it
};

// The invocations of each resource instance in the order in which they run, by the instance's address.
using InvocationsByResource = std::map<std::string, std::vector<const ActionInvocation*>>;
// A replacement has both kinds of events, around two operations.
enum class TriggeredBy : uint8_t { CreateOrUpdate, Destroy };
InvocationsByResource group_by_resource(std::span<const ActionInvocation> invocations,
                                        TriggeredBy operation = TriggeredBy::CreateOrUpdate);

}  // namespace pravo::runtime
