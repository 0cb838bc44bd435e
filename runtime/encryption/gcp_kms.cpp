// A random key for each run. The envelope holds it as Google Cloud KMS has encrypted it.
#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "runtime/cloud/google/credentials.h"
#include "runtime/encryption/key_provider.h"
#include "runtime/net/retry.h"
#include "runtime/support/json_fields.h"

namespace pravo::encryption {

namespace {

class GcpKms : public KeyProvider {
 public:
  GcpKms(Identity identity, remote::google::CredentialOptions options, std::string key_name, size_t length)
      : KeyProvider(std::move(identity)),
        web_({options.environment}),
        credentials_(std::move(options)),
        key_name_(std::move(key_name)),
        length_(length) {}

  size_t key_length() const override { return length_; }

 private:
  Result<Str> make_key(Metadata& metadata) override {
    PRAVO_TRY(bytes, random_bytes(length_));
    std::string plain = to_base64(bytes);
    overwrite(bytes);
    Str key = key_from_base64(plain);
    PRAVO_TRY(encrypted, request("encrypt", "plaintext", plain, "ciphertext"));
    metadata[entry_name()] = runtime::format_text_fields({{"ciphertext", encrypted}});
    return key;
  }

  Result<Str> recover_key(std::string_view entry, const Metadata& /*metadata*/) override {
    std::string encrypted = remote::JsonView(entry)["ciphertext"].text();
    if (key_from_base64(encrypted).empty()) return damaged_metadata();
    PRAVO_TRY(plain, request("decrypt", "ciphertext", encrypted, "plaintext"));
    Str key = key_from_base64(plain);
    overwrite(plain);
    return key;
  }

  // Overwrites `data`.
  Result<std::string> request(std::string_view verb, std::string_view given, std::string& data,
                              std::string_view wanted) {
    const std::string url =
        fmt::format("https://cloudkms.googleapis.com/v1/{}:{}", remote::escape_component(key_name_, "/"), verb);
    std::string body = runtime::format_text_fields({{given, data}});
    overwrite(data);
    auto answer = remote::with_retries({}, [&] {
      auto reply = credentials_.send(web_, {"POST", url, {{"Content-Type", "application/json"}}, body});
      if (reply && !reply->ok()) reply = std::unexpected(reply->failure(fmt::format("{} the key", verb)));
      return reply;
    });
    overwrite(body);
    if (!answer) return fault(answer.error().what);
    std::string result = remote::JsonView(answer->body)[wanted].text();
    overwrite(answer->body);
    if (key_from_base64(result).empty()) return fault("the answer of KMS has no key");
    return result;
  }

  remote::Web web_;
  remote::google::Credentials credentials_;
  const std::string key_name_;
  const size_t length_;
};

}  // namespace

std::vector<remote::Setting> gcp_kms_settings() {
  return {
      {.name = "access_token", .secret = true}, {.name = "credentials", .secret = true},
      {"impersonate_service_account"},          {"impersonate_service_account_delegates", Type::list(Type::string())},
      {"key_length", Type::number()},           {"kms_encryption_key"}};
}

MadeProvider make_gcp_kms(KeyProvider::Identity identity, const remote::Settings& settings) {
  const int64_t length = settings.number("key_length").value_or(0);
  if (settings.text("kms_encryption_key").empty())
    return std::unexpected(invalid_setting("kms_encryption_key", "is required"));
  if (length < 1 || length > 1024)
    return std::unexpected(invalid_setting("key_length", "must be a whole number from 1 to 1024"));
  remote::google::CredentialOptions options{
      settings.environment(),
      "https://www.googleapis.com/auth/cloudkms",
      settings.text("access_token", {"GOOGLE_OAUTH_ACCESS_TOKEN"}),
      settings.text("credentials", {"GOOGLE_CREDENTIALS"}),
      settings.text("impersonate_service_account",
                    {"GOOGLE_BACKEND_IMPERSONATE_SERVICE_ACCOUNT", "GOOGLE_IMPERSONATE_SERVICE_ACCOUNT"}),
      settings.texts("impersonate_service_account_delegates")};
  return {std::make_shared<GcpKms>(std::move(identity), std::move(options), settings.text("kms_encryption_key"),
                                   static_cast<size_t>(length))};
}

}  // namespace pravo::encryption
