#include "tools/driver/install/builtin_providers.h"

#include <algorithm>
#include <memory>
#include <mutex>

#include <fmt/format.h>

#include "runtime/builtin/definitions.h"
#include "runtime/install/lock/opentofu.h"
#include "runtime/plugins.h"
#include "runtime/support/visible.h"
#include "tools/driver/install/requirements.h"

namespace pravo::driver {

namespace {

// The first argument in the configuration that the release of the same version lacks; empty if there is none.
std::string_view extra_argument_in_use(const builtin::OwnProvider& own, const Compilation& compilation) {
  if (own.extra_arguments.empty() || !compilation.is_terraform()) return {};
  const Names& names = compilation.names;
  for (const load::Module& module : compilation.terraform().modules)
    for (const load::Resource& resource : module.resources)
      for (const load::Attribute& attribute : resource.config.attributes) {
        const std::string_view name = names.text(attribute.name.id);
        if (std::ranges::find(own.extra_arguments, name) == own.extra_arguments.end()) continue;
        const std::string_view type = names.text(resource.type.id);
        const std::string_view local_name =
            resource.provider ? names.text(resource.provider->local_name.id) : type.substr(0, type.find('_'));
        if (module.provider_address(local_name, names) == own.address(module.dialect)) return name;
      }
  return {};
}

std::string builtin_notice(const builtin::OwnProvider& own, bool chosen) {
  return fmt::format("using pravoc's built-in provider for hashicorp/{} ({})", own.name,
                     chosen ? "selected by PRAVO_OWN_PROVIDERS" : "none is installed or locked");
}

}  // namespace

void announce_builtin_providers(const Compilation& compilation, provider::Registry& providers, const Notice& notice) {
  const runtime::ProviderAddresses used = used_providers(compilation, nullptr);
  const runtime::Plugins plugins = runtime::find_plugins(".", compilation.environment, compilation.dialect.dialect);
  for (const builtin::OwnProvider& own : builtin::own_providers()) {
    const std::string address = own.address(compilation.dialect.dialect);
    const bool is_plugin = std::ranges::any_of(
        plugins.found, [&](const provider::PluginOptions& plugin) { return plugin.address == address; });
    const bool chosen = builtin::is_own_provider_chosen(address, compilation.environment);
    if (!providers.has(address) || (is_plugin && !chosen)) continue;
    if (used.contains(address)) {
      notice(builtin_notice(own, chosen));
      continue;
    }
    auto make = [&own, notice, chosen, environment = compilation.environment,
                 once = std::make_shared<std::once_flag>()] {
      std::call_once(*once, notice, builtin_notice(own, chosen));
      return builtin::make_own_provider(own, environment);
    };
    providers.add(address, std::move(make), providers.release(address));
  }
}

std::string reason_to_keep_builtin(const builtin::OwnProvider& own, const install::ProviderRequirement& requirement,
                                   const Compilation& compilation, const install::LockFile& lock) {
  if (builtin::is_own_provider_chosen(own.address(), compilation.environment))
    return "as selected by PRAVO_OWN_PROVIDERS";
  const std::optional<Version> version = parse_version(own.version);
  if (install::is_pinned(lock, requirement.address) || !version || !accepts(requirement, *version)) return {};
  const std::string_view argument = extra_argument_in_use(own, compilation);
  if (argument.empty()) return {};
  return fmt::format(
      "because the configuration uses `{}`, which older releases lack; to install a release that has it, require that "
      "version",
      argument);
}

}  // namespace pravo::driver
