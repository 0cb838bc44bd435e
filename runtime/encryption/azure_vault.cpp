// A random key for each run. The envelope holds it as a key of Azure Key Vault has encrypted it.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "runtime/backend/kinds/sign_in_settings.h"
#include "runtime/cloud/azure/cloud.h"
#include "runtime/cloud/azure/identity.h"
#include "runtime/cloud/oauth/jwt.h"
#include "runtime/encryption/key_provider.h"
#include "runtime/net/retry.h"
#include "runtime/support/json_view.h"

namespace pravo::encryption {

namespace {

constexpr std::string_view kHttps = "https://";

// The parts of an encrypted key, by their names in the API and in the metadata.
constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kKeyParts{
    {{"value", "ciphertext"}, {"iv", "iv"}, {"tag", "authentication_tag"}, {"aad", "additional_authenticated_data"}}};

Str key_from_base64url(std::string text) {
  std::ranges::replace(text, '-', '+');
  std::ranges::replace(text, '_', '/');
  text.append((4 - text.size() % 4) % 4, '=');
  Str key = key_from_base64(text);
  overwrite(text);
  return key;
}

class AzureVault : public KeyProvider {
 public:
  AzureVault(Identity identity, const remote::Settings& settings, std::string algorithm, size_t length)
      : KeyProvider(std::move(identity)),
        settings_(settings),
        web_({settings.environment()}),
        sign_in_(settings, {settings.environment()}),
        algorithm_(std::move(algorithm)),
        length_(length) {}

  size_t key_length() const override { return length_; }

 private:
  Result<Str> make_key(Metadata& metadata) override {
    PRAVO_TRY(bytes, random_bytes(length_));
    std::string plain = remote::oauth::to_base64url(bytes);
    overwrite(bytes);
    std::string body = fmt::format(R"({{"alg":"{}","value":"{}"}})", algorithm_, plain);
    Str key = key_from_base64url(std::move(plain));
    PRAVO_TRY(answer, request("", "encrypt", body));
    const remote::JsonView reply(answer);
    const std::string id = reply["kid"].text();
    if (id.empty() || reply["value"].text().empty()) return fault("the vault has not encrypted the key");
    std::string entry =
        fmt::format(R"({{"algo":"{}","key_version":{})", algorithm_, remote::json_string(id.substr(id.rfind('/') + 1)));
    for (const auto& [sent, stored] : kKeyParts) {
      const Str part = key_from_base64url(reply[sent].text());
      entry += fmt::format(R"(,"{}":{})", stored, part.empty() ? "null" : remote::json_string(to_base64(part.view())));
    }
    metadata[entry_name()] = entry + '}';
    return key;
  }

  Result<Str> recover_key(std::string_view text, const Metadata& /*metadata*/) override {
    const remote::JsonView entry(text);
    const std::string version = entry["key_version"].text();
    if (key_from_base64(entry["ciphertext"].text()).empty() || version.starts_with('.')) return damaged_metadata();
    const std::string algorithm = entry["algo"].text();
    std::string body = R"({"alg":)" + remote::json_string(algorithm.empty() ? algorithm_ : algorithm);
    for (const auto& [sent, stored] : kKeyParts)
      if (const Str part = key_from_base64(entry[stored].text()); !part.empty())
        body += fmt::format(R"(,"{}":"{}")", sent, remote::oauth::to_base64url(part.view()));
    body += '}';
    PRAVO_TRY(answer, request(version, "decrypt", body));
    Str key = key_from_base64url(remote::JsonView(answer)["value"].text());
    overwrite(answer);
    if (key.empty()) return fault("the answer of the vault has no key");
    return key;
  }

  std::expected<remote::oauth::Token, remote::Failure> token(std::string_view vault) {
    const std::expected<remote::azure::Cloud, remote::Failure> cloud = remote::azure::configured_cloud(web_, settings_);
    if (!cloud) return std::unexpected(cloud.error());
    // The token is for the domain of the vault, such as `vault.azure.net`, so no other host can get one that it can
    // use.
    vault.remove_prefix(vault.find('.') + 1);
    return sign_in_.token(cloud->login, fmt::format("{}{}", kHttps, vault.substr(0, vault.find_first_of(":/"))));
  }

  // Overwrites `body`. Without a version, the vault takes the current one.
  Result<std::string> request(const std::string& version, std::string_view verb, std::string& body) {
    const std::string vault(trim(settings_.text("vault_uri"), "/"));
    const std::string url = fmt::format("{}/keys/{}{}{}/{}?api-version=7.5", vault,
                                        remote::escape_component(settings_.text("vault_key_name")),
                                        version.empty() ? "" : "/", remote::escape_component(version), verb);
    auto answer = remote::with_retries({}, [&]() -> std::expected<remote::WebResponse, remote::Failure> {
      const std::expected<remote::oauth::Token, remote::Failure> bearer = token(vault);
      if (!bearer) return std::unexpected(bearer.error());
      auto reply = web_.send(
          {"POST", url, {{"Content-Type", "application/json"}, {"Authorization", "Bearer " + bearer->text}}, body});
      if (reply && !reply->ok())
        reply = std::unexpected(
            reply->failure(fmt::format("{} the key", verb),
                           remote::oauth::plain_code(remote::JsonView(reply->body)["error"]["code"].text())));
      return reply;
    });
    overwrite(body);
    if (!answer) return fault(answer.error().what);
    return std::move(answer->body);
  }

  const remote::Settings settings_;
  remote::Web web_;
  remote::azure::Identity sign_in_;
  const std::string algorithm_;
  const size_t length_;
};

}  // namespace

std::vector<remote::Setting> azure_vault_settings() {
  return remote::azure::with_sign_in_settings({{"key_length", Type::number()},
                                               {"symmetric", Type::boolean()},
                                               {"symmetric_key_size", Type::number()},
                                               {"vault_key_name"},
                                               {"vault_uri"}});
}

MadeProvider make_azure_vault(KeyProvider::Identity identity, const remote::Settings& settings) {
  const std::string vault = settings.text("vault_uri");
  const int64_t length = settings.number("key_length").value_or(0);
  const int64_t bits = settings.number("symmetric_key_size").value_or(0);
  if (!vault.starts_with(kHttps) || vault.find('.') >= vault.find_first_of("/:@?#", kHttps.size()) ||
      vault.find_first_of("@?#") != std::string::npos)
    return std::unexpected(invalid_setting("vault_uri", "must have the form `https://NAME.vault.azure.net`"));
  if (settings.text("vault_key_name").empty()) return std::unexpected(invalid_setting("vault_key_name", "is required"));
  if (length < 1 || length > 1024)
    return std::unexpected(invalid_setting("key_length", "must be a whole number from 1 to 1024"));
  if (settings.flag("symmetric") && bits != 128 && bits != 192 && bits != 256)
    return std::unexpected(invalid_setting("symmetric_key_size", "must be 128, 192 or 256"));
  if (remote::Status failure = remote::azure::check_cloud_settings(settings)) return std::unexpected(*failure);
  return {std::make_shared<AzureVault>(std::move(identity), settings,
                                       settings.flag("symmetric") ? fmt::format("A{}GCM", bits) : "RSA-OAEP-256",
                                       static_cast<size_t>(length))};
}

}  // namespace pravo::encryption
