// Keys that are derived from a passphrase, or from the key of another provider.
#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <openssl/evp.h>

#include "ir/base/encoding.h"
#include "runtime/encryption/key_provider.h"
#include "runtime/support/json_fields.h"

namespace pravo::encryption {

namespace {

constexpr size_t kShortestPassphrase = 16;
constexpr uint64_t kFewestIterations = 200'000;
// The metadata is not authenticated, so that damage to it must not cost hours or gigabytes.
constexpr uint64_t kMostIterations = 100'000'000;
constexpr uint64_t kLongestKeyOrSalt = 1024;

struct Derivation {
  std::string salt;
  uint64_t iterations = 0;
  std::string hash;
  uint64_t key_length = 0;

  bool operator==(const Derivation&) const = default;
  bool has_known_hash() const { return hash == "sha256" || hash == "sha512"; }
  bool is_like(const Derivation& other) const {
    return salt.size() == other.salt.size() && iterations == other.iterations && hash == other.hash &&
           key_length == other.key_length;
  }
};

std::optional<Derivation> parse_derivation(std::string_view json) {
  Derivation out;
  JsonReader reader(json);
  const bool read = runtime::read_members(reader, [&](std::string_view name) {
    if (name == "salt")
      out.salt = decode_base64(runtime::read_text(reader)).value_or(Str()).view();
    else if (name == "iterations")
      out.iterations = runtime::read_count(reader);
    else if (name == "hash_function")
      out.hash = runtime::read_text(reader);
    else if (name == "key_length")
      out.key_length = runtime::read_count(reader);
    else
      reader.skip_value();
  });
  if (!read || out.salt.empty() || out.salt.size() > kLongestKeyOrSalt || !out.has_known_hash() ||
      out.iterations == 0 || out.iterations > kMostIterations || out.key_length == 0 ||
      out.key_length > kLongestKeyOrSalt)
    return std::nullopt;
  return out;
}

class Pbkdf2 : public KeyProvider {
 public:
  Pbkdf2(Identity identity, Derivation wanted, Str passphrase, std::shared_ptr<KeyProvider> chain)
      : KeyProvider(std::move(identity)),
        wanted_(std::move(wanted)),
        passphrase_(std::move(passphrase)),
        chain_(std::move(chain)) {}

  size_t key_length() const override { return wanted_.key_length; }

  // Keeping the salt saves the second derivation of a run. Every document still has a nonce of its own.
  void trust(const Metadata& metadata) override {
    if (chain_ != nullptr) chain_->trust(metadata);
    const auto entry = metadata.find(entry_name());
    if (entry == metadata.end()) return;
    const std::optional<Derivation> stored = parse_derivation(entry->second);
    const std::lock_guard lock(mutex_);
    if (stored && stored->is_like(wanted_)) trusted_salt_ = stored->salt;
  }

 private:
  Result<Str> make_key(Metadata& metadata) override {
    PRAVO_TRY(secret, chain_ == nullptr ? Result<Str>(passphrase_) : chain_->sealing_key(metadata));
    PRAVO_TRY(fresh_salt, random_bytes(wanted_.salt.size()));
    Derivation how = wanted_;
    how.salt = trusted_salt_.empty() ? fresh_salt : trusted_salt_;
    metadata[entry_name()] = fmt::format(R"({{"salt":"{}","iterations":{},"hash_function":"{}","key_length":{}}})",
                                         to_base64(how.salt), how.iterations, how.hash, how.key_length);
    return derive(secret, how);
  }

  Result<Str> recover_key(std::string_view entry, const Metadata& metadata) override {
    const std::optional<Derivation> how = parse_derivation(entry);
    if (!how) return damaged_metadata();
    PRAVO_TRY(secret, chain_ == nullptr ? Result<Str>(passphrase_) : chain_->opening_key(metadata));
    return derive(secret, *how);
  }

  Result<Str> derive(const Str& secret, const Derivation& how) {
    for (const Derived& known : derived_)
      if (known.how == how && known.secret == secret) return known.key;
    std::string bytes(how.key_length, '\0');
    if (PKCS5_PBKDF2_HMAC(secret.view().data(), static_cast<int>(secret.size()),
                          reinterpret_cast<const unsigned char*>(how.salt.data()), static_cast<int>(how.salt.size()),
                          static_cast<int>(how.iterations), how.hash == "sha256" ? EVP_sha256() : EVP_sha512(),
                          static_cast<int>(bytes.size()), reinterpret_cast<unsigned char*>(bytes.data())) != 1)
      return fault("OpenSSL cannot derive the key");
    Str key(bytes);
    key.wipe_on_free();
    overwrite(bytes);
    derived_.push_back({secret, how, key});
    return key;
  }

  struct Derived {
    Str secret;
    Derivation how;
    Str key;
  };

  const Derivation wanted_;  // of its salt only the length counts
  const Str passphrase_;
  const std::shared_ptr<KeyProvider> chain_;
  std::string trusted_salt_;
  std::vector<Derived> derived_;
};

}  // namespace

std::vector<remote::Setting> pbkdf2_settings() {
  return {{"passphrase", Type::string(), true},
          {"key_length", Type::number()},
          {"iterations", Type::number()},
          {"hash_function"},
          {"salt_length", Type::number()}};
}

MadeProvider make_pbkdf2(KeyProvider::Identity identity, const remote::Settings& settings,
                         std::shared_ptr<KeyProvider> chain) {
  const Str passphrase = settings.has("passphrase") ? settings.get("passphrase").as_str() : Str();
  passphrase.wipe_on_free();
  if (chain != nullptr && !passphrase.empty())
    return std::unexpected(invalid_setting("chain", "and `passphrase` exclude each other"));
  if (chain == nullptr && passphrase.empty())
    return std::unexpected(invalid_setting("passphrase", "or `chain` is required"));
  if (chain == nullptr && passphrase.size() < kShortestPassphrase)
    return std::unexpected(
        invalid_setting("passphrase", fmt::format("must have at least {} characters", kShortestPassphrase)));

  remote::Status failure;
  auto number = [&](std::string_view name, uint64_t otherwise, uint64_t least, uint64_t most) {
    if (!settings.has(name)) return otherwise;
    const auto given = static_cast<uint64_t>(settings.number(name).value_or(0));
    if (given >= least && given <= most) return given;
    failure = invalid_setting(name, fmt::format("must be a whole number from {} to {}", least, most));
    return otherwise;
  };
  Derivation wanted;
  wanted.salt.resize(number("salt_length", 32, 1, kLongestKeyOrSalt));
  wanted.iterations = number("iterations", 600'000, kFewestIterations, kMostIterations);
  wanted.key_length = number("key_length", 32, 1, kLongestKeyOrSalt);
  wanted.hash = settings.has("hash_function") ? settings.text("hash_function") : "sha512";
  if (failure) return std::unexpected(*failure);
  if (!wanted.has_known_hash())
    return std::unexpected(invalid_setting("hash_function", "must be `sha256` or `sha512`"));
  return {std::make_shared<Pbkdf2>(std::move(identity), std::move(wanted), passphrase, std::move(chain))};
}

}  // namespace pravo::encryption
