#include "tools/driver/install/requirements.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "frontend/terraform/load/address.h"
#include "ir/diagnostics/install.h"
#include "ir/schema/builtin_schemas.h"

namespace pravo::driver {

namespace {

using install::ProviderAddress;

class Collector {
 public:
  explicit Collector(Diagnostics& diags) : diags_(diags) {}

  void add_required(const frontend::ProviderRequirement& required) {
    add(required.address, {required.range, required.constraints, ""});
  }

  void add_state(const runtime::State& state) {
    for (const runtime::StateResource* resource : state.file_order())
      if (auto config = ProviderConfigAddress::parse(resource->provider);
          config && in_state_.insert(config->provider).second)
        add(config->provider, {{}, "", fmt::format("`{}` in the state", resource->address.to_string())});
  }

  std::vector<install::ProviderRequirement> take() {
    std::sort(requirements_.begin(), requirements_.end(),
              [](const auto& a, const auto& b) { return a.address < b.address; });
    return std::move(requirements_);
  }

 private:
  void add(const std::string& text, install::Asker asker) {
    if (text == kPravoProvider) return;
    auto address = install::parse_provider_address(text);
    if (!address) return;  // the loader has said what is wrong with it
    if (address->is_builtin()) {
      if (address->to_string() != load::kBuiltinTerraform)
        diags_.emit(asker.place, diag::ProviderNotFound, address->to_string(),
                    "there is no built-in provider with this name");
      else if (!asker.constraints.empty())
        diags_.emit(asker.place, diag::NoAcceptableVersion, address->to_string(), asker.constraints)
            .help("this built-in provider has no versions; remove `version`");
      return;
    }
    const std::string constraints = asker.constraints;
    const SourceRange place = asker.place;
    if (!install::add_asker(requirements_, *address, std::move(asker)))
      diags_.emit(place, diag::NoAcceptableVersion, address->short_text(), constraints)
          .help("a provider version has at most three numeric components");
  }

  Diagnostics& diags_;
  std::vector<install::ProviderRequirement> requirements_;
  std::set<std::string> in_state_;
};

// Providers that somebody else has started.
std::set<std::string> reattached_providers(const Environment& environment, Dialect dialect) {
  std::set<std::string> out;
  const std::string text = environment.get("TF_REATTACH_PROVIDERS");
  if (text.empty()) return out;
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (json.is_object())
    for (const auto& [name, ignored] : json.items()) out.insert(load::parse_provider_source(name, dialect).address);
  return out;
}

}  // namespace

runtime::ProviderAddresses used_providers(const Compilation& compilation, const runtime::State* state) {
  runtime::ProviderAddresses out;
  for (const frontend::ProviderRequirement& required : compilation.configuration->providers(false))
    out.insert(required.address);
  if (state != nullptr)
    for (const runtime::StateResource* resource : state->file_order())
      if (auto config = ProviderConfigAddress::parse(resource->provider)) out.insert(config->provider);
  return out;
}

std::vector<install::ProviderRequirement> provider_requirements(const Compilation& compilation,
                                                                const runtime::State* state,
                                                                const install::Settings& settings, Diagnostics& diags) {
  Collector collector(diags);
  for (const frontend::ProviderRequirement& required : compilation.configuration->providers(true))
    collector.add_required(required);
  if (state != nullptr) collector.add_state(*state);
  auto requirements = collector.take();
  const std::set<std::string> reattached = reattached_providers(compilation.environment, compilation.dialect.dialect);
  std::erase_if(requirements, [&](const install::ProviderRequirement& requirement) {
    return settings.dev_overrides.contains(requirement.address) || reattached.contains(requirement.address.to_string());
  });
  return requirements;
}

}  // namespace pravo::driver
