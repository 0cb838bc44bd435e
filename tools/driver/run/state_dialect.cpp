#include "tools/driver/run/state_dialect.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "runtime/state/edit.h"
#include "tools/driver/install/requirements.h"

namespace pravo::driver {

namespace {

// The state's providers in the registry of `dialect`, except `named`.
std::set<std::string> providers_of_registry(const runtime::State& state, Dialect dialect,
                                            const runtime::ProviderAddresses& named) {
  std::set<std::string_view> configurations;
  state.for_each([&](const runtime::StateResource& resource) { configurations.insert(resource.provider); });
  std::set<std::string> out;
  for (const std::string_view text : configurations)
    if (const std::optional<ProviderConfigAddress> config = ProviderConfigAddress::parse(text);
        config && is_in_registry(config->provider, dialect) && !named.contains(config->provider))
      out.insert(config->provider);
  return out;
}

}  // namespace

std::string displaced_opentofu_provider(const runtime::State& state, const runtime::ProviderAddresses& named) {
  for (const std::string& address : providers_of_registry(state, Dialect::OpenTofu, named))
    if (named.contains(in_other_registry(address))) return address;
  return {};
}

bool only_state_shows_opentofu(const Compilation& compilation, const runtime::State& state) {
  return compilation.is_terraform() && compilation.dialect.dialect == Dialect::NotChosen &&
         compilation.dialect.doubt.empty() && providers_of_registry(state, Dialect::Terraform, {}).empty() &&
         !providers_of_registry(state, Dialect::OpenTofu, used_providers(compilation, nullptr)).empty();
}

void reconcile_state(DialectChoice& choice, runtime::State& state, const runtime::ProviderAddresses& named) {
  const Dialect other = choice.is_opentofu() ? Dialect::Terraform : Dialect::OpenTofu;
  const std::set<std::string> foreign = providers_of_registry(state, other, named);
  if (!choice.is_explicit && choice.doubt.empty()) {
    if (!foreign.empty())
      choice.doubt = fmt::format("the state has providers of {}'s registry", dialect_title(other));
    else if (state.one_line && !choice.is_opentofu())
      choice.doubt = "the state has OpenTofu's layout";
  }
  if (choice.is_opentofu())
    for (const std::string& address : foreign) runtime::replace_provider(state, address, in_other_registry(address));
  // Without providers there is no lock file, and the layout is all that tells the next run of this dialect.
  if (state.lineage.empty()) state.one_line = choice.is_opentofu();
}

}  // namespace pravo::driver
