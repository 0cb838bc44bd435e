#include "runtime/exec/providers/provider_schemas.h"

#include <thread>
#include <vector>

namespace pravo::runtime {

namespace {

class LiveSchemas : public SchemaSource {
 public:
  explicit LiveSchemas(provider::Registry& providers) : providers_(providers) {}

  const ProviderSchema* find(std::string_view address) override {
    provider::Provider* found = providers_.unconfigured(address);
    return found == nullptr || provider::has_errors(found->load_schemas()) ? nullptr : &found->schema();
  }

 private:
  provider::Registry& providers_;
};

}  // namespace

ProviderAddresses provider_addresses(const Program& program) {
  ProviderAddresses out;
  for (const auto& body : program.bodies)
    for (const ResourceInfo& info : body->resources)
      if (out.find(info.provider_address) == out.end()) out.insert(info.provider_address);
  return out;
}

void load_schemas(const ProviderAddresses& addresses, provider::Registry& providers) {
  std::vector<std::thread> threads;
  for (const std::string& address : addresses) {
    provider::Provider* provider = providers.unconfigured(address);
    if (provider != nullptr && !provider->immediate()) threads.emplace_back([provider] { provider->schema(); });
  }
  for (std::thread& thread : threads) thread.join();
}

std::unique_ptr<SchemaSource> live_schemas(provider::Registry& providers) {
  return std::make_unique<LiveSchemas>(providers);
}

}  // namespace pravo::runtime
