// A data key from the transit engine of OpenBao or Vault. The envelope holds it as that engine has encrypted it.
#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "runtime/cloud/oauth/token.h"
#include "runtime/encryption/key_provider.h"
#include "runtime/net/retry.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_view.h"

namespace pravo::encryption {

namespace {

class OpenBao : public KeyProvider {
 public:
  OpenBao(Identity identity, const remote::Settings& settings, remote::WebOptions options, size_t length)
      : KeyProvider(std::move(identity)),
        web_(std::move(options)),
        address_(trim(settings.text("address", {"BAO_ADDR", "VAULT_ADDR"}), "/")),
        token_(settings.text("token", {"BAO_TOKEN", "VAULT_TOKEN"})),
        namespace_(settings.text("", {"BAO_NAMESPACE", "VAULT_NAMESPACE"})),
        engine_(trim(settings.text("transit_engine_path"), "/")),
        key_name_(settings.text("key_name")),
        length_(length) {}

  size_t key_length() const override { return length_; }

 private:
  struct Reply {
    Str key;
    std::string encrypted;
  };

  Result<Str> make_key(Metadata& metadata) override {
    PRAVO_TRY(reply, request("datakey/plaintext", fmt::format(R"({{"bits":{}}})", length_ * 8), "generate a key"));
    if (reply.encrypted.empty()) return fault("the server has not encrypted the key");
    metadata[entry_name()] = runtime::format_text_fields({{"ciphertext", to_base64(reply.encrypted)}});
    return std::move(reply.key);
  }

  Result<Str> recover_key(std::string_view entry, const Metadata& /*metadata*/) override {
    const Str encrypted = key_from_base64(remote::JsonView(entry)["ciphertext"].text());
    if (encrypted.empty()) return damaged_metadata();
    PRAVO_TRY(reply,
              request("decrypt", runtime::format_text_fields({{"ciphertext", encrypted.view()}}), "decrypt the key"));
    return std::move(reply.key);
  }

  Result<Reply> request(std::string_view operation, const std::string& body, std::string_view action) {
    const std::string path =
        fmt::format("{}/{}/{}", engine_.empty() ? "transit" : remote::escape_component(engine_, "/"), operation,
                    remote::escape_component(key_name_));
    remote::WebRequest sent{"PUT",
                            fmt::format("{}/v1/{}", address_.empty() ? "https://127.0.0.1:8200" : address_, path),
                            {{"Content-Type", "application/json"}, {"X-Vault-Request", "true"}},
                            body};
    // An agent with auto-auth adds its own token to a request that has none.
    if (!token_.empty()) sent.headers.emplace_back("X-Vault-Token", token_);
    if (!namespace_.empty()) sent.headers.emplace_back("X-Vault-Namespace", namespace_);
    auto answer = remote::with_retries({}, [&] {
      auto reply = web_.send(sent);
      if (reply && !reply->ok()) reply = std::unexpected(reply->failure(fmt::format("{} with `{}`", action, path)));
      return reply;
    });
    if (!answer && answer.error().kind == remote::Failure::Kind::Denied && token_.empty())
      return fault(answer.error().what + "; there is no token, so set `token`, BAO_TOKEN or VAULT_TOKEN");
    if (!answer) return fault(answer.error().what);
    const remote::JsonView data = remote::JsonView(answer->body)["data"];
    std::string plain = data["plaintext"].text();
    Reply reply{key_from_base64(plain), data["ciphertext"].text()};
    overwrite(plain);
    overwrite(answer->body);
    if (reply.key.empty()) return fault("the answer of the server has no key");
    return reply;
  }

  remote::Web web_;
  const std::string address_;
  const std::string token_;
  const std::string namespace_;
  const std::string engine_;
  const std::string key_name_;
  const size_t length_;
};

}  // namespace

std::vector<remote::Setting> openbao_settings() {
  return {{"address"},
          {"key_length", Type::number()},
          {"key_name"},
          {.name = "token", .secret = true},
          {"transit_engine_path"}};
}

MadeProvider make_openbao(KeyProvider::Identity identity, const remote::Settings& settings) {
  const int64_t length = settings.has("key_length") ? settings.number("key_length").value_or(0) : 32;
  if (settings.text("key_name").empty()) return std::unexpected(invalid_setting("key_name", "is required"));
  if (length != 16 && length != 32 && length != 64)
    return std::unexpected(invalid_setting("key_length", "must be 16, 32 or 64"));
  remote::WebOptions options{settings.environment()};
  for (const auto& [name, text] : {std::pair{"CACERT", &options.authorities},
                                   {"CLIENT_CERT", &options.client_certificate},
                                   {"CLIENT_KEY", &options.client_key}}) {
    const std::string own = fmt::format("BAO_{}", name);
    const std::string of_vault = fmt::format("VAULT_{}", name);
    const std::string path = settings.text("", {own, of_vault});
    if (path.empty()) continue;
    std::expected<std::string, remote::Failure> file =
        remote::oauth::read_credential_file(settings.environment(), path, fmt::format("{} or {}", own, of_vault));
    if (!file) return std::unexpected(file.error());
    *text = std::move(*file);
  }
  return {std::make_shared<OpenBao>(std::move(identity), settings, std::move(options), static_cast<size_t>(length))};
}

}  // namespace pravo::encryption
