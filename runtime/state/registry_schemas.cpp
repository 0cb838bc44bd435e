#include "runtime/state/registry_schemas.h"

namespace pravo::runtime {

const ProviderSchema* RegistrySchemas::provider_schema(std::string_view provider_config) {
  std::optional<ProviderConfigAddress> address = ProviderConfigAddress::parse(provider_config);
  return registry_.schema(address ? address->provider : provider_config);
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
