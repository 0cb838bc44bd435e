#include "runtime/exec/core/state_effects.h"

#include <fmt/format.h>

#include "ir/base/sizes.h"
#include "ir/diagnostics/runtime.h"
#include "ir/eval/operators.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"
#include "ir/program/walk.h"
#include "runtime/exec/core/provider_functions.h"
#include "runtime/plan/operations.h"
#include "runtime/support/diagnose.h"

namespace pravo::runtime {

namespace {
// A state that names a higher one is damaged.
constexpr uint64_t kMaxIndex = 10'000'000;

std::string provider_of(const StateResource& resource) {
  std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(resource.provider);
  return config ? config->provider : resource.provider;
}

// A resource that is not recorded yet has the attributes of its schema, if lowering knew that.
Value with_unknown_attributes(const Program& program, TypeId id) {
  if (!id.valid() || program.type(id).kind() != TypeKind::Object) return Value::unknown();
  const Type& type = program.type(id);
  std::vector<Value> attributes;
  for (const Type& attribute : type.elements()) attributes.push_back(Value::unknown(attribute));
  return Value::object(type.keys(), std::move(attributes));
}
}  // namespace

const Schema* StateEffects::schema_of(const StateResource& resource) const {
  const ProviderSchema* schemas = providers_.schema(provider_of(resource));
  if (schemas == nullptr) return nullptr;
  const SchemaTable& table = resource.address.mode == ResourceMode::Data ? schemas->data_sources : schemas->resources;
  return table.find(resource.address.type);
}

std::vector<Value> StateEffects::secrets() const {
  std::vector<Value> out;
  for (const StateResource* resource : state_.file_order()) {
    const Schema* schema = schema_of(*resource);
    if (schema == nullptr) continue;
    auto add = [&](const InstanceObject& object) {
      Result<Value> value = decode_object(object, schema->block);
      if (value.ok() && any(value->deep_marks())) out.push_back(std::move(*value));
    };
    for (const StateInstance& instance : resource->instances) {
      if (instance.current) add(*instance.current);
      for (const auto& [id, object] : instance.deposed) add(object);
    }
  }
  return out;
}

const StateResource* StateEffects::recorded(const ModuleInstance& module, const ResourceInfo& info,
                                            const InstanceKey& key) const {
  ResourceAddress address;
  address.module = module.path;
  address.mode = info.mode;
  address.type = program_.text(info.type);
  address.name = program_.text(info.name);
  if (!key.is_none() && traits_of(program_).path_addresses)
    address.name = fill_cue_pattern(address.name, key.text.view());
  // The path of a specification's resource may hold an object of another kind.
  const StateResource* found = state_.find(address);
  return found != nullptr && found->address.mode == address.mode && found->address.type == address.type ? found
                                                                                                        : nullptr;
}

// The value with every mark that the state or the schema gives it. Without a schema nobody knows what is sensitive, so
// such an object is not shown at all.
Value StateEffects::decode(const StateResource& resource, const StateInstance& instance, const ResourceInfo& info) {
  if (!instance.current) return Value::unknown();
  InstanceAddress address{resource.address, instance.key};
  auto give_up = [&](Diagnostic diagnostic) {
    diagnostic.address = address.to_string();
    failures_.push_back(std::move(diagnostic));
    return Value::unknown();
  };
  const std::string provider_address = provider_of(resource);
  provider::Provider* provider = providers_.unconfigured(provider_address);
  const Schema* schema = provider == nullptr ? nullptr : schema_of(resource);
  if (schema == nullptr) return give_up(make_diagnostic(info.range, {}, diag::ProviderMissing, provider_address));

  const InstanceObject& object = *instance.current;
  if (object.value || object.schema_version == schema->version) {
    Result<Value> value = decode_object(object, schema->block);
    if (value.ok()) return std::move(*value);
  }
  RefreshInput input;
  input.type = resource.address.type;
  input.schema = schema;
  input.recorded = &object;
  input.refresh = false;
  RefreshOutput output = refresh_object(*provider, input);
  // What a provider says of an object it cannot upgrade may quote it.
  if (output.failed)
    return give_up(make_diagnostic(info.range, {}, diag::ProviderError,
                                   "this version of the provider cannot read the object stored in the state",
                                   "plan with a provider version that supports it"));
  InstanceObject upgraded = object;
  upgraded.value = with_recorded_marks(output.recorded, object);
  upgraded.attributes_json.clear();
  Result<Value> value = decode_object(upgraded, schema->block);
  return value.ok() ? std::move(*value) : Value::unknown();
}

EffectResult StateEffects::instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  const ResourceInfo& info = module.body().resources[resource];
  EffectResult result;
  result.state = EffectResult::State::Ready;
  if (info.mode == ResourceMode::Ephemeral) {
    result.value = Value::unknown().with_marks(MarkSet::Ephemeral);
    return result;
  }
  InstanceKey key = InstanceKey::none();
  if (info.expand.valid()) key = module.domains[module.layout->domain_of_expand(info.expand)].domain.key(row);
  const StateResource* found = recorded(module, info, key);
  const StateInstance* instance =
      found == nullptr ? nullptr : found->find(traits_of(program_).path_addresses ? InstanceKey::none() : key);
  if (instance != nullptr)
    result.value = decode(*found, *instance, info);
  else if (info.expand.valid() || traits_of(program_).path_addresses)
    result.value = Value::unknown();
  else
    result.value = with_unknown_attributes(program_, module.body().inst(info.inst).type);
  return result;
}

EffectResult StateEffects::all_instances(ModuleInstance&, uint32_t) {
  EffectResult result;
  result.state = EffectResult::State::Ready;
  return result;
}

std::optional<Value> StateEffects::collection(ModuleInstance& module, uint32_t resource) {
  // The state of a specification does not tell which of its objects are the instances of one resource.
  if (is_planned_ || traits_of(program_).path_addresses) return std::nullopt;
  if (const ResourceInfo& info = module.body().resources[resource]; is_enabled_switch(module.body(), info.expand)) {
    // Without an object, `enabled` decides between null and unknown.
    const StateResource* known = recorded(module, info);
    const StateInstance* instance = known == nullptr ? nullptr : known->find(InstanceKey::none());
    if (instance == nullptr || !instance->current) return std::nullopt;
    return Value::tuple({decode(*known, *instance, info)});
  }
  auto [found, added] = collections_.try_emplace({&module, resource});
  if (!added) return found->second;
  const ResourceInfo& info = module.body().resources[resource];
  Value& out = found->second;
  out = Value::unknown();
  if (info.mode == ResourceMode::Ephemeral) {
    out = out.with_marks(MarkSet::Ephemeral);
    return out;
  }
  const StateResource* known = recorded(module, info);
  if (known == nullptr) return out;
  const bool counted = module.body().inst(info.expand).kind == OpKind::ExpandCount;
  std::vector<Value> elements;
  std::vector<std::pair<Str, Value>> entries;
  for (const StateInstance& instance : known->instances) {
    if (counted && instance.key.kind == InstanceKey::Kind::Number) {
      if (instance.key.number > kMaxIndex) return out;
      // Of an instance that is missing in between nothing is known.
      elements.resize(to_size(instance.key.number), Value::unknown());
      elements.push_back(decode(*known, instance, info));
    } else if (!counted && instance.key.kind == InstanceKey::Kind::String) {
      entries.emplace_back(instance.key.text, decode(*known, instance, info));
    }
  }
  if (counted) {
    Result<Value> tuple = make_tuple(std::move(elements));
    if (tuple.ok()) out = std::move(*tuple);
  } else {
    out = Value::object(std::move(entries));
  }
  return out;
}

EffectSource::Surplus StateEffects::unconfigured(const ModuleInstance& module, uint32_t resource,
                                                 const std::function<bool(const InstanceAddress&)>& wanted) {
  Surplus out;
  const ResourceInfo& info = module.body().resources[resource];
  const Domain& domain = module.domains[module.layout->domain_of_expand(info.expand)].domain;
  const StateResource* known = traits_of(program_).path_addresses ? nullptr : recorded(module, info);
  if (known == nullptr || domain.kind == Domain::Kind::Single) return out;
  const auto kind = domain.kind == Domain::Kind::Count ? InstanceKey::Kind::Number : InstanceKey::Kind::String;
  for (const StateInstance& instance : known->instances)
    if (instance.current && instance.key.kind == kind && instance.key.number <= kMaxIndex &&
        domain.find(instance.key) == kNoIndex && wanted({known->address, instance.key}))
      out.emplace(instance.key, decode(*known, instance, info));
  return out;
}

Result<Value> StateEffects::call_provider_function(std::string_view name, std::span<const Value> arguments) {
  if (refuses_functions_)
    return fail(EvalErrorKind::Host,
                fmt::format("cannot call `{}`: its provider is not installed as the configuration requires", name));
  return runtime::call_provider_function(providers_, name, arguments);
}

}  // namespace pravo::runtime
