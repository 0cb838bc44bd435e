// The `action_trigger` blocks of a resource. Actions themselves are lowered like resources.
#include <algorithm>
#include <utility>
#include <vector>

#include "frontend/terraform/lower/body.h"

namespace pravo::lower {

namespace {

bool mentions_caller(const load::Body& body, const SourceManager& sources) {
  const auto mentions = [&](const load::Attribute& attribute) {
    return sources.text(attribute.value.range()).find("caller") != std::string_view::npos;
  };
  return std::ranges::any_of(body.attributes, mentions) ||
         std::ranges::any_of(body.blocks,
                             [&](const load::Block& block) { return mentions_caller(block.body, sources); });
}

bool triggers(const load::Resource& resource, const load::Resource& action) {
  return std::ranges::any_of(resource.action_triggers, [&](const load::ActionTrigger& trigger) {
    return std::ranges::any_of(trigger.actions, [&](const load::ActionReference& named) {
      return named.type.id == action.type.id && named.name.id == action.name.id;
    });
  });
}

}  // namespace

// It is made before the configuration, so that it lies outside every loop. Its operands tell the analyses which marks
// it may have.
InstId BodyLowering::lower_caller(uint32_t action) {
  const load::Resource& declared = module_.resources[action];
  if (!mentions_caller(declared.config, shared_.sources)) return {};
  const SourceRange range = declared.header;
  std::vector<Ref> callers;
  TypeId type = types_.any;
  for (uint32_t i = 0; i < module_.resources.size(); ++i) {
    if (!triggers(module_.resources[i], declared)) continue;
    const ResourceInfo& info = body_.resources[i];
    Ref object{info.inst, range};
    const TypeId own = type_of(object);
    type = callers.empty() || type == own ? own : types_.any;
    if (module_.resources[i].enabled)
      object = enabled_instance(info.inst, range);
    else if (info.expand.valid())
      object.id = add(OpKind::Index, own, {{info.collect, range}, unknown(range)}, range);
    callers.push_back(object);
  }
  return add(OpKind::Meta, type, callers, range, name("caller").index);
}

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
