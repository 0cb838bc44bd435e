// Data keys of AWS KMS. The envelope holds the key as KMS has encrypted it.
#include "runtime/backend/kinds/sign_in_settings.h"
#include "runtime/cloud/aws/session.h"
#include "runtime/encryption/key_provider.h"
#include "runtime/support/json_fields.h"

namespace pravo::encryption {

namespace {

class AwsKms : public KeyProvider {
 public:
  AwsKms(Identity identity, std::shared_ptr<remote::aws::Session> session, std::string key_id, std::string key_spec)
      : KeyProvider(std::move(identity)),
        session_(std::move(session)),
        key_id_(std::move(key_id)),
        key_spec_(std::move(key_spec)) {}

 private:
  struct DataKey {
    Str plain;
    std::string encrypted;  // in base64
  };

  // A new key for each run, so that a rotation in KMS takes effect.
  Result<Str> make_key(Metadata& metadata) override {
    PRAVO_TRY(key, request("TrentService.GenerateDataKey",
                           runtime::format_text_fields({{"KeyId", key_id_}, {"KeySpec", key_spec_}})));
    if (key.encrypted.empty()) return fault("the answer of KMS has no encrypted key");
    metadata[entry_name()] = runtime::format_text_fields({{"ciphertext_blob", key.encrypted}});
    return key.plain;
  }

  Result<Str> recover_key(std::string_view entry, const Metadata& /*metadata*/) override {
    std::string encrypted;
    if (JsonReader reader(entry);
        !runtime::read_text_fields(reader, {{"ciphertext_blob", encrypted}}) || key_from_base64(encrypted).empty())
      return damaged_metadata();
    PRAVO_TRY(key, request("TrentService.Decrypt",
                           runtime::format_text_fields({{"KeyId", key_id_}, {"CiphertextBlob", encrypted}})));
    return key.plain;
  }

  Result<DataKey> request(std::string_view target, const std::string& body) const {
    std::expected<std::string, remote::Failure> answer = remote::with_retries(
        session_->retry_policy(), [&] { return session_->call(remote::aws::Service::Kms, target, body); });
    if (!answer) return fault(answer.error().what);
    DataKey key;
    std::string plain;
    JsonReader reader(*answer);
    const bool read = runtime::read_text_fields(reader, {{"Plaintext", plain}, {"CiphertextBlob", key.encrypted}});
    key.plain = key_from_base64(plain);
    overwrite(plain);
    overwrite(*answer);
    if (!read || key.plain.empty()) return fault("the answer of KMS has no key");
    return key;
  }

  const std::shared_ptr<remote::aws::Session> session_;
  const std::string key_id_;
  const std::string key_spec_;
};

}  // namespace

std::vector<remote::Setting> aws_kms_settings() {
  std::vector<remote::Setting> settings = remote::aws::session_settings();
  settings.push_back({"kms_key_id"});
  settings.push_back({"key_spec"});
  return settings;
}

MadeProvider make_aws_kms(KeyProvider::Identity identity, const remote::Settings& settings) {
  std::string key_id = settings.text("kms_key_id");
  std::string key_spec = settings.text("key_spec");
  if (key_id.empty()) return std::unexpected(invalid_setting("kms_key_id", "is required"));
  if (key_spec != "AES_256" && key_spec != "AES_128")
    return std::unexpected(invalid_setting("key_spec", "must be `AES_256` or `AES_128`"));
  std::expected<std::shared_ptr<remote::aws::Session>, remote::Failure> session = remote::aws::open_session(settings);
  if (!session) return std::unexpected(session.error());
  return {std::make_shared<AwsKms>(std::move(identity), std::move(*session), std::move(key_id), std::move(key_spec))};
}

}  // namespace pravo::encryption
