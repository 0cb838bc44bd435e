// The sources of keys (docs/reference/encryption.md).
#pragma once

#include <expected>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/keys.h"
#include "ir/value/result.h"
#include "runtime/support/settings.h"

namespace pravo::encryption {

// What an envelope says of how to get its key again: JSON, by the name of the key provider.
using Metadata = std::map<std::string, std::string>;

// Any thread may use it. Keys are overwritten when they are freed.
class KeyProvider {
 public:
  struct Identity {
    std::string address;  // `key_provider.pbkdf2.main`
    std::string entry;    // its name in the metadata
  };
  explicit KeyProvider(Identity identity) : identity_(std::move(identity)) {}
  virtual ~KeyProvider() = default;

  // The same key throughout a run. Adds to `metadata` what opening_key() will need.
  Result<Str> sealing_key(Metadata& metadata);
  Result<Str> opening_key(const Metadata& metadata);
  // Its errors, and those of the programs and servers that it asks, will not show these.
  void redact(std::vector<Str> secrets) { secrets_ = std::move(secrets); }
  // A document with this metadata was authentic, so that its key may be used again.
  virtual void trust(const Metadata& /*metadata*/) {}
  // In bytes; 0 if it is not known beforehand.
  virtual size_t key_length() const { return 0; }

 protected:
  // Both are called with the mutex held. make_key() sets the provider's own entry.
  virtual Result<Str> make_key(Metadata& metadata) = 0;
  virtual Result<Str> recover_key(std::string_view entry, const Metadata& metadata) = 0;

  std::unique_ptr<EvalError> fault(std::string_view what) const;
  std::unique_ptr<EvalError> damaged_metadata() const { return fault("its stored metadata is damaged"); }
  const std::string& entry_name() const { return identity_.entry; }

  std::mutex mutex_;

 private:
  const Identity identity_;
  std::vector<Str> secrets_;
  Str sealing_key_;
  Metadata sealing_metadata_;
  std::map<Metadata, Str> opening_keys_;
};

using MadeProvider = std::expected<std::shared_ptr<KeyProvider>, remote::Failure>;

// Each checks its settings, and neither derives nor fetches a key. `chain` replaces the passphrase unless it is null.
std::vector<remote::Setting> pbkdf2_settings();
MadeProvider make_pbkdf2(KeyProvider::Identity identity, const remote::Settings& settings,
                         std::shared_ptr<KeyProvider> chain);
std::vector<remote::Setting> external_settings();
MadeProvider make_external(KeyProvider::Identity identity, const remote::Settings& settings);
std::vector<remote::Setting> gcp_kms_settings();
MadeProvider make_gcp_kms(KeyProvider::Identity identity, const remote::Settings& settings);
std::vector<remote::Setting> aws_kms_settings();
MadeProvider make_aws_kms(KeyProvider::Identity identity, const remote::Settings& settings);
std::vector<remote::Setting> openbao_settings();
MadeProvider make_openbao(KeyProvider::Identity identity, const remote::Settings& settings);
std::vector<remote::Setting> azure_vault_settings();
MadeProvider make_azure_vault(KeyProvider::Identity identity, const remote::Settings& settings);

struct KeyProviderType {
  std::string_view name;
  std::vector<remote::Setting> (*settings)();
  MadeProvider (*make)(KeyProvider::Identity, const remote::Settings&);
};
// Of a type that the front end has accepted.
const KeyProviderType& key_provider_type(std::string_view name);

remote::Failure invalid_setting(std::string_view name, std::string_view what);
// Empty if the text is not base64.
Str key_from_base64(std::string_view text);
void overwrite(std::string& secret);
Result<std::string> random_bytes(size_t count);

}  // namespace pravo::encryption
