// Schemas that need no provider process: the provider that is part of the program, and the provisioners.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ir/schema/schema.h"

namespace pravo {

// The address of the provider that is part of the program.
inline constexpr std::string_view kBuiltinProvider = "terraform.io/builtin/terraform";
// The provider behind `pravo.#RemoteOutputs`. Only specifications can use it.
inline constexpr std::string_view kPravoProvider = "pravo.dev/builtin/pravo";
// What programs call a provider, whatever a module calls it: the name that implies its address (NAME for hashicorp/NAME
// of the public registry, `terraform` for the built-in provider), else the address itself.
std::string_view provider_shorthand(std::string_view address);
// The address that such a name stands for.
std::string provider_of_shorthand(std::string_view name);

// The schema of a built-in provider by address, or null.
const ProviderSchema* find_builtin_provider(std::string_view address);

// Terraform's built-in provider with the `store` block of terraform_data. The block adds an attribute to every such
// object, so only configurations that use it get this schema (docs/decisions/store-block.md).
const ProviderSchema& storing_builtin_provider();
const Schema& storing_data_schema();

// The arguments of a provisioner ("local-exec", "remote-exec", "file"), or null where there is none of that name.
const SchemaBlock* find_provisioner_schema(std::string_view type);
std::vector<std::string_view> provisioner_names();

// The arguments of a `connection` block.
const SchemaBlock& connection_schema();

}  // namespace pravo
