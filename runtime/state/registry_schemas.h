// Looks up the schemas of a state's objects in a provider registry.
#pragma once

#include <string_view>

#include "runtime/provider/provider.h"
#include "runtime/state/state_text.h"

namespace pravo::runtime {

// Schemas of the objects in a state, for reading and writing it.
class RegistrySchemas : public StateSchemas {
 public:
  explicit RegistrySchemas(provider::Registry& registry) : registry_(registry) {}
  const SchemaBlock* find(const StateResource& resource) override;
  // Null: unknown provider or type.
  const Schema* schema(std::string_view provider_config, ResourceMode mode, std::string_view type);
  // The same for recorded objects, which may have a `store` block that the configuration does not have.
  const Schema* schema(const StateResource& resource);
  const Schema* schema(std::string_view provider_config, const ResourceAddress& address, const Value& object);
  // Null also for a type without an identity.
  const Schema* identity(std::string_view provider_config, std::string_view type);
  provider::Registry& registry() { return registry_; }

 private:
  const ProviderSchema* provider_schema(std::string_view provider_config);

  provider::Registry& registry_;
};

// Whether a terraform_data of the state was recorded with the attribute `store`.
bool has_store_attributes(const State& state);

}  // namespace pravo::runtime
