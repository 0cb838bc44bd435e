#include "runtime/show/invocations.h"

#include <optional>
#include <utility>

#include <fmt/format.h>

#include "ir/value/json_shapes.h"
#include "runtime/diff/diff.h"
#include "runtime/state/registry_schemas.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

std::string invocation_comment(std::string_view text, const RenderOptions& options) {
  return fmt::format("  # {}{}{}\n", options.color ? "\033[1m" : "", visible_line(text),
                     options.color ? "\033[0m" : "");
}

void write_lifecycle_trigger(JsonWriter& w, const LifecycleTrigger& trigger) {
  w.open('{');
  w.member("triggering_resource_address", trigger.resource.to_string());
  w.member("action_trigger_event", trigger_event_text(trigger.event));
  w.key("action_trigger_block_index");
  w.number(trigger.block);
  w.key("actions_list_index");
  w.number(trigger.position);
  w.close('}');
}

}  // namespace

std::string invocation_block(const PublishedPlan& plan, const ActionInvocation& invocation,
                             const RenderOptions& options) {
  const ResourceAddress& action = invocation.address.resource;
  const Schema* schema =
      options.schemas == nullptr ? nullptr : options.schemas->schema(invocation.provider, action.mode, action.type);
  TextTree tree(4, options.color, options.syntax);
  DiffOptions diff_options;
  diff_options.width = options.width;
  const Value config = as_shown(plan.config_of(invocation), options);
  Diff::Style style;
  style.skip_null = true;
  Diff(tree, diff_options).block(schema == nullptr ? nullptr : &schema->block, &config, &config, 2, Mark::None, style);
  return fmt::format("    action \"{}\" \"{}\" {{\n        config {{\n{}        }}\n    }}\n", action.type, action.name,
                     std::move(tree).take());
}

std::string invocation_reason(const ActionInvocation& invocation) {
  if (!invocation.trigger) return "as requested with -invoke";
  const TriggerEvent event = invocation.trigger->event;
  return fmt::format("{} {} is {}", is_before(event) ? "before" : "after", invocation.trigger->resource.to_string(),
                     is_of_destroy(event)                                                        ? "destroyed"
                     : event == TriggerEvent::BeforeCreate || event == TriggerEvent::AfterCreate ? "created"
                                                                                                 : "updated");
}

std::string render_triggered(const PublishedPlan& plan, std::span<const ActionInvocation* const> sequence,
                             const RenderOptions& options) {
  std::string out;
  std::optional<bool> before;
  for (const ActionInvocation* invocation : sequence) {
    const bool now = is_before(invocation->trigger->event);
    if (std::exchange(before, now) != now)
      out += fmt::format("{}    # Actions to be invoked {} {} in order:\n", out.empty() ? "" : "\n",
                         now ? "before" : "after",
                         is_of_destroy(invocation->trigger->event) ? "the destroy" : "this change");
    if (!invocation->address.key.is_none())
      out += fmt::format("    # {}\n", visible_line(invocation->address.to_string()));
    out += invocation_block(plan, *invocation, options);
  }
  return out + "\n";
}

std::string render_invoked(const PublishedPlan& plan, const RenderOptions& options) {
  std::string out;
  for (const ActionInvocation& invocation : plan.whole().invocations)
    if (!invocation.trigger)
      out += invocation_comment(invocation.address.to_string() + " will be invoked", options) +
             invocation_block(plan, invocation, options) + "\n";
  return out;
}

void write_invocations(JsonWriter& w, std::span<const ActionInvocation> invocations) {
  if (invocations.empty()) return;
  w.key("action_invocations");
  w.open('[');
  for (const ActionInvocation& invocation : invocations) {
    w.open('{');
    w.member("address", invocation.address.to_string());
    w.member("type", invocation.address.resource.type);
    w.member("name", invocation.address.resource.name);
    w.key("config_values");
    write_plain(w, invocation.config);
    w.key("config_sensitive");
    write_sensitive_shape(w, invocation.config);
    w.key("config_unknown");
    write_unknown_shape(w, invocation.config);
    const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(invocation.provider);
    w.member("provider_name", config ? config->provider : invocation.provider);
    w.key(invocation.trigger ? "lifecycle_action_trigger" : "invoke_action_trigger");
    if (invocation.trigger)
      write_lifecycle_trigger(w, *invocation.trigger);
    else
      w.raw("{}");
    w.close('}');
  }
  w.close(']');
}

}  // namespace pravo::runtime
