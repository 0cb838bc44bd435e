// The `action_trigger` blocks of a resource. Actions themselves are lowered like resources.
#include <utility>

#include "frontend/terraform/lower/body.h"

namespace pravo::lower {

void BodyLowering::lower_action_triggers(uint32_t index) {
  const Context context = resource_context(index);
  const Context* outer = std::exchange(context_, &context);
  const auto use = [&](Ref value) {
    const InstId id = add(OpKind::Use, types_.any, {value}, value.range, body_.resources[index].inst.index);
    body_.inst(id).flags = static_cast<uint16_t>(UseKind::ActionTrigger);
    return id;
  };
  for (const load::ActionTrigger& trigger : module_.resources[index].action_triggers) {
    ActionTriggerInfo info;
    info.before_create = trigger.before_create;
    info.after_create = trigger.after_create;
    info.before_update = trigger.before_update;
    info.after_update = trigger.after_update;
    info.before_destroy = trigger.before_destroy;
    info.after_destroy = trigger.after_destroy;
    info.continue_on_failure = trigger.continue_on_failure;
    info.taint_on_failure = trigger.taint_on_failure;
    info.range = trigger.header;
    if (trigger.condition) {
      const Ref condition = lower(trigger.condition, context);
      want(condition, types_.boolean, "a condition");
      info.condition = use(condition);
    }
    for (const load::ActionReference& reference : trigger.actions) {
      const InstId key = reference.key ? use(lower(reference.key, context)) : InstId();
      if (const auto action = declarations_.resource(load::ResourceMode::Action, reference.type.id, reference.name.id))
        info.actions.push_back({body_.resources[*action].inst, key, reference.range});
      else
        undeclared_resource(load::ResourceMode::Action, text(reference.type.id), text(reference.name.id),
                            reference.range);
    }
    body_.resources[index].action_triggers.push_back(std::move(info));
  }
  context_ = outer;
}

}  // namespace pravo::lower
