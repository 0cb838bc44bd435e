// `enabled`, which is a `count` of zero or one without a key, and the keys that select a provider instance.
#include "frontend/terraform/lower/body.h"

namespace pravo::lower {

InstId BodyLowering::reserve_enabled(load::Expr enabled) {
  const InstId expand = reserve(OpKind::ExpandCount, types_.any, enabled.range());
  body_.inst(expand).flags |= kEnabled;
  return expand;
}

void BodyLowering::lower_enabled(InstId expand, load::Expr enabled, const Context& context) {
  const Ref value = lower(enabled, context);
  set_operands(expand, {value});
  const Context* outer = std::exchange(context_, &context);
  want(value, types_.boolean, "`enabled`");
  context_ = outer;
}

bool BodyLowering::may_be_disabled(const Context& context) const {
  if (context.kind == Context::Kind::Repetition) return false;
  return (context.resource != kNone && module_.resources[context.resource].enabled) ||
         (context.call != kNone && module_.calls[context.call].enabled);
}

Ref BodyLowering::enabled_instance(InstId value, SourceRange range) {
  const Ref over{value, range};
  const Ref first = constant(Value::number(0), range, types_.number);
  return {add(OpKind::At, type_of(over), {over, first}, range), range};
}

InstId BodyLowering::lower_provider_key(const load::ProviderRef& provider, const Context& context, InstId user) {
  if (!provider.key) return {};
  const Ref key = lower(provider.key, context);
  const Context* outer = std::exchange(context_, &context);
  want(key, types_.string, "the key of a provider instance");
  context_ = outer;
  const InstId use = add(OpKind::Use, types_.any, {key}, key.range, user.index);
  body_.inst(use).flags = static_cast<uint16_t>(UseKind::ProviderKey);
  return use;
}

}  // namespace pravo::lower
