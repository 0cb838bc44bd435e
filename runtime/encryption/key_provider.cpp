#include "runtime/encryption/key_provider.h"

#include <algorithm>
#include <cstring>

#include <fmt/format.h>
#include <openssl/rand.h>

#include "ir/base/encoding.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::encryption {

Result<Str> KeyProvider::sealing_key(Metadata& metadata) {
  const std::lock_guard lock(mutex_);
  if (sealing_key_.empty()) {
    Metadata made;
    PRAVO_TRY(key, make_key(made));
    opening_keys_[made] = key;
    sealing_key_ = std::move(key);
    sealing_metadata_ = std::move(made);
  }
  metadata.insert(sealing_metadata_.begin(), sealing_metadata_.end());
  return sealing_key_;
}

Result<Str> KeyProvider::opening_key(const Metadata& metadata) {
  const std::lock_guard lock(mutex_);
  if (const auto known = opening_keys_.find(metadata); known != opening_keys_.end()) return known->second;
  const auto entry = metadata.find(identity_.entry);
  if (entry == metadata.end())
    return fault("it was encrypted with a key provider of another name (see `encrypted_metadata_alias`)");
  PRAVO_TRY(key, recover_key(entry->second, metadata));
  return opening_keys_[metadata] = std::move(key);
}

std::unique_ptr<EvalError> KeyProvider::fault(std::string_view what) const {
  std::string shown(what);
  runtime::SecretFilter(secrets_).hide(shown);
  return fail(EvalErrorKind::Host, fmt::format("`{}`: {}", identity_.address, shown));
}

const KeyProviderType& key_provider_type(std::string_view name) {
  static constexpr KeyProviderType kTypes[] = {{"pbkdf2", pbkdf2_settings,
                                                [](KeyProvider::Identity identity, const remote::Settings& settings) {
                                                  return make_pbkdf2(std::move(identity), settings, nullptr);
                                                }},
                                               {"external", external_settings, make_external},
                                               {"aws_kms", aws_kms_settings, make_aws_kms},
                                               {"gcp_kms", gcp_kms_settings, make_gcp_kms},
                                               {"azure_vault", azure_vault_settings, make_azure_vault},
                                               {"openbao", openbao_settings, make_openbao}};
  const auto* found = std::ranges::find(kTypes, name, &KeyProviderType::name);
  PRAVOC_CHECK(found != std::end(kTypes));
  return *found;
}

remote::Failure invalid_setting(std::string_view name, std::string_view what) {
  return {remote::Failure::Kind::Permanent, fmt::format("`{}` {}", name, what), std::string(name)};
}

Str key_from_base64(std::string_view text) {
  Str key = decode_base64(text).value_or(Str());
  key.wipe_on_free();
  return key;
}

void overwrite(std::string& secret) { explicit_bzero(secret.data(), secret.size()); }

Result<std::string> random_bytes(size_t count) {
  std::string bytes(count, '\0');
  if (RAND_bytes(reinterpret_cast<unsigned char*>(bytes.data()), static_cast<int>(count)) != 1)
    return fail(EvalErrorKind::Host, "the system provides no random numbers");
  return bytes;
}

}  // namespace pravo::encryption
