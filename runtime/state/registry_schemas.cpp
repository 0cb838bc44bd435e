#include "runtime/state/registry_schemas.h"

#include <algorithm>

#include "ir/base/dialect.h"
#include "ir/schema/builtin_schemas.h"
#include "ir/value/json_codec.h"

namespace pravo::runtime {

namespace {

bool is_builtin_data(std::string_view provider_config, const ResourceAddress& address) {
  return address.type == "terraform_data" && provider_config.find(kBuiltinProvider) != std::string_view::npos;
}

bool has_store(const Value& object) { return object.kind() == ValueKind::Object && object.find("store") != nullptr; }

bool has_store(const InstanceObject& object) {
  if (object.value) return has_store(*object.value);
  if (object.attributes_json.find("\"store\"") == std::string::npos) return false;
  const Result<Value> attributes = decode_json(object.attributes_json);
  return attributes.ok() && has_store(*attributes);
}

bool records_store(const StateResource& resource) {
  if (!is_builtin_data(resource.provider, resource.address)) return false;
  return std::ranges::any_of(resource.instances, [](const StateInstance& instance) {
    return (instance.current && has_store(*instance.current)) ||
           std::ranges::any_of(instance.deposed, [](const auto& old) { return has_store(old.second); });
  });
}

}  // namespace

const ProviderSchema* RegistrySchemas::provider_schema(std::string_view provider_config) {
  std::optional<ProviderConfigAddress> address = ProviderConfigAddress::parse(provider_config);
  const std::string_view provider = address ? std::string_view(address->provider) : provider_config;
  // After a change of dialect, the state has the old addresses until the next apply.
  return registry_.has(provider) ? registry_.schema(provider) : registry_.schema(in_other_registry(provider));
}

const Schema* RegistrySchemas::identity(std::string_view provider_config, std::string_view type) {
  const ProviderSchema* provider = provider_schema(provider_config);
  return provider == nullptr ? nullptr : provider->identities.find(type);
}

const Schema* RegistrySchemas::schema(std::string_view provider_config, ResourceMode mode, std::string_view type) {
  const ProviderSchema* provider = provider_schema(provider_config);
  if (provider == nullptr) return nullptr;
  if (mode == ResourceMode::Action) return provider->actions.find(type);
  return (mode == ResourceMode::Data ? provider->data_sources : provider->resources).find(type);
}

const Schema* RegistrySchemas::schema(const StateResource& resource) {
  if (records_store(resource)) return &storing_data_schema();
  return schema(resource.provider, resource.address.mode, resource.address.type);
}

const Schema* RegistrySchemas::schema(std::string_view provider_config, const ResourceAddress& address,
                                      const Value& object) {
  if (is_builtin_data(provider_config, address) && has_store(object)) return &storing_data_schema();
  return schema(provider_config, address.mode, address.type);
}

const SchemaBlock* RegistrySchemas::find(const StateResource& resource) {
  // Only values need it, which the provider has made; schema(resource) would read every instance for each.
  const Schema* found = schema(resource.provider, resource.address.mode, resource.address.type);
  return found == nullptr ? nullptr : &found->block;
}

bool has_store_attributes(const State& state) {
  bool found = false;
  state.for_each([&](const StateResource& resource) { found = found || records_store(resource); });
  return found;
}

}  // namespace pravo::runtime
