#include "runtime/state/registry_schemas.h"

#include "ir/base/dialect.h"

namespace pravo::runtime {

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

const SchemaBlock* RegistrySchemas::find(const StateResource& resource) {
  const Schema* found = schema(resource.provider, resource.address.mode, resource.address.type);
  return found == nullptr ? nullptr : &found->block;
}

}  // namespace pravo::runtime
