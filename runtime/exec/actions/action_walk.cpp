#include "runtime/exec/actions/action_walk.h"

#include <utility>

#include "ir/diagnostics/actions.h"
#include "ir/diagnostics/lower.h"
#include "runtime/mocks/test_doubles.h"
#include "runtime/plan/object_parts.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

Step<ActionWalk::Call> ActionWalk::prepare(TaskId task, const Value* caller) const {
  const NodeIndex action = node(tasks[task]);
  const ResourceInfo& info = graph().info(action);
  Call call;
  call.schema = resource_schema(providers, context.program, info);
  if (call.schema == nullptr) {
    diags.emit(info.range, diag::UnknownResourceType, info.provider_address, mode_words(info.mode),
               context.program.text(info.type));
    return Halt::Failed;
  }
  call.provider = PRAVO_AWAIT(steps.provider_for(task, {context.order->config_of(action), false}));
  call.config = PRAVO_AWAIT(steps.evaluate_config(task, *call.schema, caller));
  if (context.doubles != nullptr)
    call.provider =
        &context.doubles->provider_for({address(tasks[task]), context.order->configs[context.order->config_of(action)]},
                                       *call.provider, with_private_marks(call.schema->block, call.config));
  return call;
}

bool ActionWalk::report(const Task& task, const Call& call, const provider::Messages& messages, std::string_view what,
                        bool as_warnings) const {
  const ModuleBody& body = task.module->body();
  const ResourceInfo& info = body.resources[task.item];
  const Value secrets = with_private_marks(call.schema->block, call.config);
  return reporter.report(messages, body, body.operand(info.inst, 0), info.range, address(task).to_string(),
                         {&secrets, 1}, as_warnings, what, [&] {
                           return steps.provider_notes({context.order->config_of(node(task)), false}, {});
                         });
}

void ActionWalk::report_missed(const ActionInvocation& planned) const {
  const std::string name = planned.address.to_string();
  auto missed = diags.emit({}, diag::ActionMissed, planned.trigger->resource.to_string(), name, shell_word(name));
  missed.address(name);
  if (graph().info(graph().find(planned.address.resource.static_text())).caller.valid())
    missed.help("no later plan repeats the event, and `-invoke` has no `caller`; do what the action does by hand");
}

std::optional<TriggerEvent> triggered_event(const ActionTriggerInfo& trigger, Action action, bool before) {
  if ((action == Action::Create || is_replace(action)) && (before ? trigger.before_create : trigger.after_create))
    return before ? TriggerEvent::BeforeCreate : TriggerEvent::AfterCreate;
  if (action == Action::Delete && (before ? trigger.before_destroy : trigger.after_destroy))
    return before ? TriggerEvent::BeforeDestroy : TriggerEvent::AfterDestroy;
  if (action == Action::Update && (before ? trigger.before_update : trigger.after_update))
    return before ? TriggerEvent::BeforeUpdate : TriggerEvent::AfterUpdate;
  return std::nullopt;
}

bool is_triggered(const ActionTriggerInfo& trigger, Action action) {
  return triggered_event(trigger, action, true) || triggered_event(trigger, action, false);
}

}  // namespace pravo::runtime
