#include "runtime/encryption/ciphers.h"

#include <random>

#include <doctest/doctest.h>

#include "runtime/encryption/envelope.h"

namespace pravo::encryption {
namespace {

using Content = runtime::Cipher::Content;

constexpr std::string_view kPlainState = R"({"version":4,"serial":7,"lineage":"l\"1","outputs":{"o":"marked"}})";

class FixedKey : public KeyProvider {
 public:
  explicit FixedKey(std::string_view key) : KeyProvider({"key_provider.fixed.k", "k"}), key_(key) {}
  int requests = 0;

 private:
  Result<Str> make_key(Metadata& metadata) override {
    metadata[entry_name()] = "{}";
    return recover_key("", metadata);
  }
  Result<Str> recover_key(std::string_view /*entry*/, const Metadata& /*metadata*/) override {
    ++requests;
    return key_;
  }
  Str key_;
};

Method fixed_method(char letter, size_t length = 32, std::string aad = "") {
  return {"method.aes_gcm.m", std::make_shared<FixedKey>(std::string(length, letter)), std::move(aad)};
}

Method passphrase_method(std::string_view passphrase, int64_t salt_length = 32) {
  const Value settings = Value::object({{Str("passphrase"), Value::string(passphrase)},
                                        {Str("iterations"), Value::number(200'000)},
                                        {Str("hash_function"), Value::string("sha256")},
                                        {Str("salt_length"), Value::number(salt_length)}});
  return {"method.aes_gcm.m", *make_pbkdf2({"key_provider.pbkdf2.k", "k"}, {settings, {}}, nullptr), ""};
}

Metadata metadata_of(std::string_view stored) { return parse_envelope(stored)->value_or(Envelope()).metadata; }

TEST_CASE("an envelope repeats only the serial and lineage of a state") {
  for (const size_t length : {16, 24, 32}) {
    const std::string stored = *make_cipher({fixed_method('a', length)})->seal(kPlainState, Content::State);
    CHECK(stored.starts_with(R"({"serial":7,"lineage":"l\"1","meta":{"k":"e30="},"encrypted_data":")"));
    CHECK(runtime::looks_encrypted(stored));
    CHECK(make_cipher({fixed_method('a', length)})->open(stored)->text == kPlainState);
  }
  const auto cipher = make_cipher({fixed_method('a')});
  CHECK(cipher->seal(kPlainState, Content::Other)->starts_with(R"({"meta":)"));
  CHECK(cipher->seal("package state", Content::State)->starts_with(R"({"meta":)"));
  CHECK(cipher->open(*cipher->seal("", Content::Other))->text.empty());
  CHECK(!make_cipher({fixed_method('a', 20)})->seal("", Content::Other).ok());
}

TEST_CASE("a key is fetched once, and each document has its own nonce") {
  const auto keys = std::make_shared<FixedKey>(std::string(32, 'a'));
  const auto cipher = make_cipher({{"m", keys, ""}});
  const std::string first = *cipher->seal("text", Content::Other);
  CHECK(first != *cipher->seal("text", Content::Other));
  CHECK(cipher->open(first)->text == "text");
  CHECK(keys->requests == 1);
}

TEST_CASE("what a fallback opens is outdated") {
  const std::string old = *make_cipher({fixed_method('a')})->seal(kPlainState, Content::State);
  const auto cipher = make_cipher({fixed_method('b'), fixed_method('a'), Method()});
  CHECK(cipher->open(old)->outdated);
  CHECK(cipher->open(kPlainState)->outdated);
  CHECK(!cipher->open(*cipher->seal(kPlainState, Content::State))->outdated);
  const auto decrypting = make_cipher({Method(), fixed_method('a')});
  CHECK(decrypting->open(old)->outdated);
  CHECK(!decrypting->open(kPlainState)->outdated);
  CHECK(*decrypting->seal(kPlainState, Content::State) == kPlainState);

  CHECK(!make_cipher({fixed_method('b')})->open(old).ok());
  CHECK(!make_cipher({fixed_method('a', 32, "aad")})->open(old).ok());
  CHECK(!make_cipher({fixed_method('a')})->open(kPlainState).ok());
  CHECK(!make_cipher({Method()})->open(old).ok());
}

TEST_CASE("a salt is kept only from an authentic document with the wanted parameters") {
  const std::string stored = *make_cipher({passphrase_method("the first passphrase")})->seal("text", Content::Other);
  auto keeps_salt = [&](Method method, bool opens) {
    const auto cipher = make_cipher({std::move(method)});
    CHECK(cipher->open(stored).ok() == opens);
    return metadata_of(*cipher->seal("text", Content::Other)) == metadata_of(stored);
  };
  CHECK(keeps_salt(passphrase_method("the first passphrase"), true));
  CHECK(!keeps_salt(passphrase_method("the second passphrase"), false));
  CHECK(!keeps_salt(passphrase_method("the first passphrase", 48), true));
}

TEST_CASE("damaged metadata of pbkdf2 is refused before any derivation") {
  const auto cipher = make_cipher({passphrase_method("the first passphrase")});
  for (const char* entry : {"", "[]", R"({"salt":"","iterations":1,"hash_function":"sha256","key_length":32})",
                            R"({"salt":"YQ==","iterations":99999999999,"hash_function":"sha256","key_length":32})",
                            R"({"salt":"YQ==","iterations":-1,"hash_function":"sha256","key_length":32})",
                            R"({"salt":"YQ==","iterations":1,"hash_function":"md5","key_length":32})",
                            R"({"salt":"YQ==","iterations":1,"hash_function":"sha256","key_length":99999999999})"})
    CHECK(cipher->open(format_envelope({{"k", entry}}, "data", "")).error().message.ends_with("metadata is damaged"));
}

TEST_CASE("generated damage never gives another text") {
  const auto cipher = make_cipher({fixed_method('a')});
  const std::string stored = *cipher->seal(kPlainState, Content::State);
  for (size_t length = 1; length < stored.size(); ++length) CHECK(!cipher->open(stored.substr(0, length)).ok());
  std::mt19937 random(1);
  for (int round = 0; round < 5000; ++round) {
    std::string damaged = stored;
    for (unsigned edits = 1 + random() % 3; edits > 0; --edits) {
      const size_t at = random() % damaged.size();
      const size_t removed = random() % 4;
      const size_t added = random() % 3;
      damaged.replace(at, removed, added,
                      random() % 2 == 0 ? "{}[]\":,=\\0"[random() % 10] : static_cast<char>(random()));
    }
    const Result<runtime::Cipher::Opened> opened = cipher->open(damaged);
    CHECK((!opened.ok() || opened->text == kPlainState));
  }
}

}  // namespace
}  // namespace pravo::encryption
