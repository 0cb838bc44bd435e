// Reserves every named value of a module before any expression is looked at, so that a reference is a lookup,
// whatever the order of declarations and however long a chain of them is.
#include "frontend/terraform/lower/body.h"

#include <algorithm>

#include "frontend/terraform/load/store_block.h"
#include "ir/base/module_source.h"
#include "ir/schema/builtin_schemas.h"

namespace pravo::lower {

namespace {

// The instances of a repeated module form a list or a map if the declarations of its outputs fix their type. Otherwise
// they form a tuple or an object, whose type only a run knows. A provider sees the difference in a dynamic attribute.
Type instances_type(const load::ModuleCall& call, const load::Module& module, const Shared& shared) {
  // OpenTofu has no typed outputs, and so no such rule for a module without outputs.
  if (call.enabled || (module.outputs.empty() && shared.program.dialect == Dialect::OpenTofu)) return Type::dynamic();
  std::vector<Type::Attribute> attributes;
  for (const load::Output& output : module.outputs) {
    if (output.type.type.has_dynamic()) return Type::dynamic();
    attributes.emplace_back(shared.program.text(output.name.id), output.type.type.without_optional());
  }
  Type instance = Type::object(std::move(attributes));
  return call.count ? Type::list(std::move(instance)) : Type::map(std::move(instance));
}

}  // namespace

void BodyLowering::reserve_nodes() {
  reserve_variables();
  reserve_locals();
  reserve_providers();
  reserve_resources();
  reserve_calls();
  reserve_outputs();
  reserve_checks();
  nodes_end_ = static_cast<uint32_t>(body_.insts.size());
}

namespace {

MarkSet declared_marks(bool sensitive, bool ephemeral) {
  MarkSet marks = MarkSet::None;
  if (sensitive) marks |= MarkSet::Sensitive;
  if (ephemeral) marks |= MarkSet::Ephemeral;
  return marks;
}

OpKind op_of(load::ResourceMode mode) {
  switch (mode) {
    case load::ResourceMode::Managed:
      return OpKind::Resource;
    case load::ResourceMode::Data:
      return OpKind::Data;
    case load::ResourceMode::Ephemeral:
      return OpKind::Ephemeral;
    case load::ResourceMode::Action:
      return OpKind::Action;
    case load::ResourceMode::List:
      return OpKind::Data;
  }
  PRAVOC_UNREACHABLE();
}

ResourceMode mode_of(load::ResourceMode mode) {
  switch (mode) {
    case load::ResourceMode::Managed:
      return ResourceMode::Managed;
    case load::ResourceMode::Data:
      return ResourceMode::Data;
    case load::ResourceMode::Ephemeral:
      return ResourceMode::Ephemeral;
    case load::ResourceMode::Action:
      return ResourceMode::Action;
    case load::ResourceMode::List:
      return ResourceMode::List;
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace

const SchemaTable& schemas_of(const ProviderSchema& provider, load::ResourceMode mode) {
  switch (mode) {
    case load::ResourceMode::Managed:
      return provider.resources;
    case load::ResourceMode::Data:
      return provider.data_sources;
    case load::ResourceMode::Ephemeral:
      return provider.ephemeral_resources;
    case load::ResourceMode::Action:
      return provider.actions;
    case load::ResourceMode::List:
      return provider.list_resources;
  }
  PRAVOC_UNREACHABLE();
}

void BodyLowering::reserve_variables() {
  body_.variables.reserve(module_.variables.size());
  for (const load::Variable& variable : module_.variables) {
    VariableInfo info;
    info.name = variable.name.id;
    info.type = variable.type;
    info.range = variable.header;
    if (variable.deprecated) info.deprecated = variable.deprecated_range;
    info.deprecation_message = variable.deprecated.value_or("");
    // Declared types are the author's own and checked for size where they are spelled, so they stay whole.
    TypeId type = builder_.type(variable.type.type.without_optional());
    info.inst = reserve(OpKind::Variable, type, variable.header, info.name.index);
    Inst& inst = body_.inst(info.inst);
    inst.marks = declared_marks(variable.sensitive, variable.ephemeral);
    if (!variable.nullable) inst.flags |= kNotNullable;
    builder_.hint(info.inst, info.name);
    body_.variables.push_back(std::move(info));
  }
}

void BodyLowering::reserve_locals() {
  locals_.reserve(module_.locals.size());
  for (const load::Local& local : module_.locals) {
    locals_.push_back(reserve(OpKind::Local, types_.any, local.name.range, local.name.id.index));
    builder_.hint(locals_.back(), local.name.id);
  }
}

void BodyLowering::reserve_providers() {
  for (const load::ProviderConfig& provider : module_.providers) {
    ProviderInfo info;
    info.local_name = provider.local_name.id;
    info.alias = provider.alias.id;
    info.address = provider_address(info.local_name);
    if (provider.for_each) info.expand = reserve(OpKind::ExpandForEach, types_.any, provider.for_each.range());
    info.inst = reserve(OpKind::Provider, types_.any, provider.header, info.local_name.index);
    body_.inst(info.inst).domain = info.expand;
    body_.providers.push_back(std::move(info));
  }
}

const std::string& BodyLowering::provider_address(NameId local_name) {
  auto [it, inserted] = provider_address_ids_.try_emplace(local_name.index, provider_addresses_.size());
  if (inserted) provider_addresses_.push_back(module_.provider_address(text(local_name), shared_.names));
  return provider_addresses_[it->second];
}

const BodyLowering::ResourceType& BodyLowering::resource_type(const load::Resource& resource) {
  NameId provider;
  if (resource.provider) provider = resource.provider->local_name.id;
  // Types of a mode are few, and a provider argument is rare: one entry for each type without, one for each
  // combination with.
  const bool stores = load::has_store_block(resource, shared_.names);
  uint64_t key = uint64_t{resource.type.id.index} << 32 | (static_cast<uint64_t>(resource.mode) << 29) |
                 (static_cast<uint64_t>(stores) << 28) | (provider.valid() ? provider.index + 1 : 0);
  auto [it, inserted] = resource_type_ids_.try_emplace(key, resource_types_.size());
  if (!inserted) return resource_types_[it->second];

  ResourceType type;
  std::string_view type_name = text(resource.type.id);
  // Without a `provider` argument, the type's first word is the provider's local name.
  type.provider = provider.valid() ? provider : name(type_name.substr(0, type_name.find('_')));
  type.address = provider_address(type.provider);
  type.result = types_.any;
  if (const ProviderSchema* known = shared_.provider_schema(type.address)) {
    type.schema = stores && type.address == kBuiltinProvider ? &storing_data_schema()
                                                             : schemas_of(*known, resource.mode).find(type_name);
    if (type.schema != nullptr) {
      if (resource.mode != load::ResourceMode::List) type.result = types_.intern(type.schema->block.type);
    } else {
      type.unknown_type = true;
    }
  }
  resource_types_.push_back(std::move(type));
  return resource_types_.back();
}

void BodyLowering::reserve_resources() {
  body_.resources.reserve(module_.resources.size());
  for (uint32_t i = 0; i < module_.resources.size(); ++i) {
    const load::Resource& resource = module_.resources[i];
    const ResourceType& type = resource_type(resource);
    ResourceInfo info;
    info.mode = mode_of(resource.mode);
    info.type = resource.type.id;
    info.name = resource.name.id;
    info.range = resource.header;
    info.provider_address = type.address;
    info.provider_local_name = type.provider;
    if (resource.provider) info.provider_alias = resource.provider->alias.id;
    info.stores = type.address == kBuiltinProvider && load::has_store_block(resource, shared_.names);
    info.in_check = declarations_.check_of(i).has_value();
    using Removed = load::Resource::Removed;
    if (resource.count || resource.removed == Removed::Counted)
      info.expand = reserve(OpKind::ExpandCount, types_.any, resource.count ? resource.count.range() : resource.header);
    else if (resource.for_each || resource.removed == Removed::ByKey)
      info.expand =
          reserve(OpKind::ExpandForEach, types_.any, resource.for_each ? resource.for_each.range() : resource.header);
    else if (resource.enabled)
      info.expand = reserve_enabled(resource.enabled);
    TypeId result = type.result;
    InstId expand = info.expand;
    body_.resources.push_back(std::move(info));
    InstId inst = reserve(op_of(resource.mode), result, resource.header, i);
    body_.resources[i].inst = inst;
    builder_.hint(inst, resource.name.id);
    if (!expand.valid()) continue;
    InstId collect = reserve(OpKind::Collect, types_.any, resource.header);
    const InstId one[] = {inst};
    builder_.set_operands(collect, one);
    body_.resources[i].collect = collect;
    set_element_hint(collect, result);
  }
}

void BodyLowering::reserve_calls() {
  call_instances_.reserve(module_.calls.size());
  body_.calls.reserve(module_.calls.size());
  llvm::SmallVector<NameId, 16> names;
  llvm::SmallVector<InstId, 16> outs;
  llvm::SmallVector<TypeId, 16> types;
  for (uint32_t i = 0; i < module_.calls.size(); ++i) {
    const load::ModuleCall& call = module_.calls[i];
    body_.calls.emplace_back();
    ModuleCallInfo info;
    info.name = call.name.id;
    info.range = call.header;
    info.ignore_nested_deprecations = call.ignore_nested_deprecations;
    info.remote = call.status == load::ModuleStatus::Loaded && !parse_module_source(call.source).is_local();
    if (call.status == load::ModuleStatus::Loaded) info.target = ModuleId(call.target);
    if (call.count)
      info.expand = reserve(OpKind::ExpandCount, types_.any, call.count.range());
    else if (call.for_each)
      info.expand = reserve(OpKind::ExpandForEach, types_.any, call.for_each.range());
    else if (call.enabled)
      info.expand = reserve_enabled(call.enabled);
    body_.calls[i].expand = info.expand;  // the instance's domain comes from here
    info.inst = reserve(OpKind::ModuleInstance, types_.any, call.header, i);
    builder_.hint(info.inst, call.name.id);
    if (!info.target.valid()) {
      // Nothing is known of its outputs, so nothing is wrong with any.
      info.object = reserve(OpKind::Unknown, types_.any, call.header);
      call_instances_.push_back(info.object);
      body_.calls[i] = std::move(info);
      continue;
    }
    names.clear();
    outs.clear();
    types.clear();
    const InstId instance[] = {info.inst};
    builder_.set_range(call.header);
    for (const OutputInfo& output : shared_.program.body(info.target).outputs) {
      TypeId type = shared_.program.body(info.target).inst(output.inst).type;
      InstId out = builder_.add(OpKind::ModuleOut, type, instance, output.name.index);
      names.push_back(output.name);
      outs.push_back(out);
      types.push_back(type);
      info.outs.emplace_back(output.name, out);
    }
    std::sort(info.outs.begin(), info.outs.end());
    InstId object = builder_.object(types_.object(names, types), names, outs);
    // One without outputs would not know what it is repeated over.
    if (names.empty()) body_.inst(object).domain = info.expand;
    call_instances_.push_back(object);
    info.object = object;
    if (info.expand.valid()) {
      const InstId one[] = {object};
      const Type all = instances_type(call, shared_.configuration.modules[call.target], shared_);
      info.object = builder_.add(OpKind::Collect, all.is_dynamic() ? types_.any : builder_.type(all), one);
      set_element_hint(info.object, body_.inst(object).type);
    }
    body_.calls[i] = std::move(info);
  }
}

void BodyLowering::reserve_outputs() {
  body_.outputs.reserve(module_.outputs.size());
  for (const load::Output& output : module_.outputs) {
    OutputInfo info;
    info.name = output.name.id;
    info.range = output.header;
    if (output.deprecated) info.deprecated = output.deprecated_range;
    info.deprecation_message = output.deprecated.value_or("");
    info.inst = reserve(OpKind::Output, types_.any, output.header, info.name.index);
    body_.inst(info.inst).marks = declared_marks(output.sensitive, output.ephemeral);
    body_.outputs.push_back(std::move(info));
  }
}

void BodyLowering::reserve_checks() {
  for (const load::Check& check : module_.checks) {
    CheckInfo info;
    info.name = check.name.id;
    info.range = check.header;
    info.inst = reserve(OpKind::Check, types_.any, check.header, info.name.index);
    body_.checks.push_back(std::move(info));
  }
}

}  // namespace pravo::lower
