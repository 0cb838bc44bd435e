// The schemas of the providers in a registry.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "ir/program/program.h"
#include "runtime/provider/provider.h"

namespace pravo::runtime {

using ProviderAddresses = std::set<std::string, std::less<>>;
// Of the providers that a program's resources need.
ProviderAddresses provider_addresses(const Program& program);
// Makes the schemas of these providers available, side by side where that takes time.
void load_schemas(const ProviderAddresses& addresses, provider::Registry& providers);

// The schemas of a registry's providers. One whose schemas are not kept is started for them.
std::unique_ptr<SchemaSource> live_schemas(provider::Registry& providers);

}  // namespace pravo::runtime
