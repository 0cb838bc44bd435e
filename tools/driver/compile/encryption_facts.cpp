#include "tools/driver/compile/encryption_facts.h"

#include <fmt/format.h>

#include "frontend/terraform/load/encryption_sources.h"
#include "runtime/encryption/key_provider.h"

namespace pravo::driver {

std::vector<passes::OutsideRecipient> key_recipients(Compilation& compilation) {
  if (!compilation.is_terraform()) return {};
  Diagnostics reported;
  load::EncryptionSources sources(&compilation.terraform().root(), compilation.environment, compilation.sources,
                                  compilation.names, reported);
  const std::optional<load::EncryptionBlock> settings = sources.settings();
  if (!settings) return {};
  std::vector<passes::OutsideRecipient> out;
  for (const auto& [address, part] : settings->parts) {
    load::EncryptionBlock alone;
    alone.parts.emplace(address, part);
    const std::string name = fmt::format("`{}`", address);
    const std::string_view recipient =
        address.starts_with("key_provider.") ? encryption::key_provider_type(part.type).recipient : "";
    const std::string trusted = recipient.empty() ? "" : fmt::format("{} {}", recipient, name);
    out.push_back({{passes::PlaceKind::KeyProvider, name, trusted, part.header}, sources.check_references(alone)});
  }
  return out;
}

bool encrypts_state(Compilation& compilation) {
  Diagnostics reported;
  load::EncryptionSources sources(compilation.is_terraform() ? &compilation.terraform().root() : nullptr,
                                  compilation.environment, compilation.sources, compilation.names, reported);
  const std::optional<load::EncryptionBlock> settings = sources.settings();
  if (!settings || !settings->state) return false;
  // A run refuses an enforced block that has no method.
  if (settings->state->enforced || !settings->state->method) return settings->state->enforced;
  return sources.methods_in(settings->state->method) == std::set<std::string>{"aes_gcm"};
}

}  // namespace pravo::driver
