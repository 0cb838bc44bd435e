// Provider configurations, and resources of all modes.
#include "frontend/terraform/lower/body.h"

#include "ir/base/isolation.h"
#include "ir/diagnostics/lower.h"

namespace pravo::lower {

std::string_view mode_text(load::ResourceMode mode) {
  switch (mode) {
    case load::ResourceMode::Managed:
      return "resource";
    case load::ResourceMode::Data:
      return "data source";
    case load::ResourceMode::Ephemeral:
      return "ephemeral resource";
    case load::ResourceMode::Action:
      return "action";
    case load::ResourceMode::List:
      return "list resource";
  }
  PRAVOC_UNREACHABLE();
}

void BodyLowering::lower_providers() {
  for (uint32_t i = 0; i < module_.providers.size(); ++i) {
    const load::ProviderConfig& provider = module_.providers[i];
    InstId inst = body_.providers[i].inst;
    Context context;
    context.kind = Context::Kind::Repetition;
    lower_expansion(body_.providers[i].expand, {}, provider.for_each, context);
    context.kind = Context::Kind::Module;
    context.each = body_.providers[i].expand;
    const ProviderSchema* known = shared_.provider_schema(body_.providers[i].address);
    const SchemaBlock* schema = known == nullptr || !known->configurable ? nullptr : &known->provider;
    // A configuration is evaluated only if an object needs it.
    used_provider_ = is_provider_used(provider);
    const unsigned unused = used_provider_ ? 0 : 1;
    latent_ += unused;
    in_provider_ = true;
    Ref config = lower_body(provider.config, schema, {"provider", provider.local_name.id}, context, inst);
    in_provider_ = false;
    latent_ -= unused;
    set_operands(inst, {config});
  }
}

void BodyLowering::lower_resources() {
  // What `each` is must be known before the bodies that use it.
  for (uint32_t i = 0; i < module_.resources.size(); ++i) {
    const load::Resource& resource = module_.resources[i];
    Context context;
    context.kind = Context::Kind::Repetition;
    context.resource = i;
    if (resource.enabled)
      lower_enabled(body_.resources[i].expand, resource.enabled, context);
    else
      lower_expansion(body_.resources[i].expand, resource.count, resource.for_each, context);
  }
  for (uint32_t i = 0; i < module_.resources.size(); ++i) lower_resource(i);
}

Context BodyLowering::resource_context(uint32_t index) const {
  Context context;
  context.kind = Context::Kind::Block;
  context.resource = index;
  const ResourceInfo& info = body_.resources[index];
  if (info.expand.valid() && !module_.resources[index].enabled)
    (body_.inst(info.expand).kind == OpKind::ExpandCount ? context.count : context.each) = info.expand;
  // Only the key of each recorded instance says which of the two there is.
  if (module_.resources[index].removed != load::Resource::Removed::No) context.count = context.each = info.expand;
  return context;
}

void BodyLowering::lower_expansion(InstId expand, load::Expr count, load::Expr for_each, const Context& context,
                                   bool lists) {
  if (!expand.valid()) return;
  const bool counted = body_.inst(expand).kind == OpKind::ExpandCount;
  Ref value = lower(counted ? count : for_each, context);
  set_operands(expand, {value});
  const Context* outer = std::exchange(context_, &context);
  if (counted) {
    want(value, types_.number, "`count`");
  } else {
    TypeId type = type_of(value);
    Types::Step step{types_.string, types_.any};
    bool fits = true;
    switch (types_.get(type).kind()) {
      case TypeKind::Dynamic:
        step.value = element_hint(value.id);
        break;
      case TypeKind::Map:
      case TypeKind::Object:
        step.value = types_.element(type);
        break;
      case TypeKind::Set: {
        const Type element = types_.get(type).element();
        step.value = types_.string;
        // An empty set may be of any type.
        fits = element.is_dynamic() || element == Type::string() || shared_.runs_next;
        break;
      }
      case TypeKind::Bool:
      case TypeKind::Number:
      case TypeKind::String:
      case TypeKind::List:
      case TypeKind::Tuple:
        fits = lists;
        step = {types_.number, types_.element(type)};
        break;
    }
    if (!fits && reports_types(value)) {
      const TypeKind kind = types_.get(type).kind();
      auto builder = report(value.range, diag::ForEachType, types_.get(type).friendly_name());
      if (kind == TypeKind::List || kind == TypeKind::Tuple)
        builder.help("use `toset()` to convert a list of strings to a set");
    }
    domains_[expand.index] = step;
  }
  context_ = outer;
}

void BodyLowering::lower_resource(uint32_t index) {
  cancellation_point();
  const load::Resource& resource = module_.resources[index];
  const ResourceType& type = resource_type(resource);
  const SchemaBlock* schema = type.schema == nullptr || resource.config.is_omitted() ? nullptr : &type.schema->block;
  Context context = resource_context(index);
  InstId inst = body_.resources[index].inst;
  if (type.unknown_type) {
    const ProviderSchema* provider = shared_.provider_schema(type.address);
    const std::vector<std::string_view> names = schemas_of(*provider, resource.mode).names();
    const std::string_view written = text(resource.type.id);
    suggest(report(resource.type.range, diag::UnknownResourceType, type.address, mode_text(resource.mode), written),
            resource.type.range, written, names);
  }

  if (resource.mode == load::ResourceMode::Action) context.caller = lower_caller(index);
  Ref operands[2];
  if (resource.removed == load::Resource::Removed::No)
    operands[0] =
        lower_body(resource.config, schema, {mode_text(resource.mode), resource.type.id, true}, context, inst);
  else
    operands[0] = unknown(resource.header);
  context.caller = {};
  if (resource.provider) body_.resources[index].provider_key = lower_provider_key(*resource.provider, context, inst);
  if (resource.mode == load::ResourceMode::List) lower_list_arguments(index, context);
  InstId provider = provider_of(index);
  if (provider.valid()) {
    operands[1] = {provider, body_.range(provider)};
    body_.inst(inst).flags |= kHasProvider;
  }
  set_operands(inst, std::span<const Ref>(operands, provider.valid() ? 2 : 1));

  // Its own data is what a check block looks at, so the data itself cannot.
  body_.resources[index].after = lower_depends_on(resource.depends_on, context);
  lower_lifecycle(index);
  lower_action_triggers(index);
  in_provisioner_ = true;
  lower_provisioners(index);
  in_provisioner_ = false;
}

// The provider configuration of a resource, where it is one of this module: a block, or in the root module the
// empty one that is implied. A child module without a block of its own uses what its caller passes, by name.
InstId BodyLowering::provider_of(uint32_t index) {
  const load::Resource& resource = module_.resources[index];
  NameId local_name = body_.resources[index].provider_local_name;
  NameId alias = body_.resources[index].provider_alias;
  // One with `for_each` is over a domain of its own, so it cannot be an operand.
  if (auto provider = declarations_.provider(local_name, alias))
    return body_.providers[*provider].expand.valid() ? InstId() : body_.providers[*provider].inst;
  // One that is passed in, or missing, which was reported.
  if (module_index_ != 0 || alias.valid()) return InstId();
  auto [it, inserted] = implied_providers_.try_emplace(local_name.index, InstId());
  if (!inserted) return it->second;
  ProviderInfo info;
  info.local_name = local_name;
  info.address = provider_address(local_name);
  Ref empty = object_of({}, {}, resource.header);
  info.inst = add(OpKind::Provider, types_.any, {empty}, resource.header, local_name.index);
  body_.providers.push_back(info);
  implied_providers_[local_name.index] = info.inst;
  return info.inst;
}

std::vector<InstId> BodyLowering::lower_depends_on(const std::vector<load::Expr>& exprs, const Context& context) {
  std::vector<InstId> after;
  for (const load::Expr& expr : exprs) {
    InstId target = node_of(expr, context);
    if (target.valid()) after.push_back(target);
  }
  return after;
}

void BodyLowering::lower_lifecycle(uint32_t index) {
  const load::Resource& resource = module_.resources[index];
  InstId inst = body_.resources[index].inst;
  Context context = resource_context(index);
  std::vector<InstId> conditions;
  for (const load::CheckRule& rule : resource.preconditions)
    conditions.push_back(lower_condition(rule, ConditionKind::Precondition, inst, context));
  for (const load::CheckRule& rule : resource.postconditions) {
    Context with_self = context;
    with_self.self = inst;
    conditions.push_back(lower_condition(rule, ConditionKind::Postcondition, inst, with_self));
  }
  std::vector<InstId> triggers;
  for (const load::Expr& expr : resource.replace_triggered_by) {
    Ref value = lower(expr, context);
    InstId use = add(OpKind::Use, types_.any, {value}, value.range, inst.index);
    body_.inst(use).flags = static_cast<uint16_t>(UseKind::ReplaceTrigger);
    triggers.push_back(use);
  }
  std::vector<Path> ignored = lower_ignore_changes(resource);
  if (resource.prevent_destroy_if) {
    Context of_module;
    of_module.kind = Context::Kind::Protection;
    const Context* outer = std::exchange(context_, &of_module);
    const Ref value = lower(resource.prevent_destroy_if, of_module);
    want(value, types_.boolean, "`prevent_destroy`");
    context_ = outer;
    const InstId use = add(OpKind::Use, types_.any, {value}, value.range, inst.index);
    body_.inst(use).flags = static_cast<uint16_t>(UseKind::PreventDestroy);
    body_.resources[index].prevent_destroy_if = use;
  }

  ResourceInfo& info = body_.resources[index];
  info.conditions = std::move(conditions);
  info.replace_triggered_by = std::move(triggers);
  info.ignore_changes = std::move(ignored);
  info.create_before_destroy = resource.create_before_destroy;
  info.prevent_destroy = resource.prevent_destroy;
  info.skip_destroy = !resource.destroy.value_or(true);
  info.ignore_all_changes = resource.ignore_all_changes;
  lower_ignore_settings(resource, index);
  if (info.create_before_destroy || info.prevent_destroy || info.ignore_all_changes || !info.ignore_changes.empty() ||
      !info.replace_triggered_by.empty())
    info.lifecycle_range = resource.lifecycle_range;
}

}  // namespace pravo::lower
