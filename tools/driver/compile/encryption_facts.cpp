#include "tools/driver/compile/encryption_facts.h"

#include <fmt/format.h>

#include "frontend/terraform/load/encryption_sources.h"

namespace pravo::driver {

namespace {

// Who gets the secrets of a key provider, as `check -prove` says it before the address. Empty: nobody.
std::string_view recipient_of_keys(std::string_view type) {
  if (type == "pbkdf2") return "";
  if (type == "external") return "the program run by";
  if (type == "aws_kms") return "the AWS endpoints of";
  if (type == "gcp_kms") return "the Google endpoints of";
  return type == "azure_vault" ? "the Azure endpoints of" : "the server of";
}

}  // namespace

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
    const std::string_view recipient = address.starts_with("key_provider.") ? recipient_of_keys(part.type) : "";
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
