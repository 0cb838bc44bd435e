#include "tools/driver/state/write_only_key.h"

#include <algorithm>

#include "ir/base/encoding.h"
#include "runtime/encryption/key_provider.h"

namespace pravo::driver {

void WriteOnlyKey::take_stored(const std::string& sealed) {
  if (std::exchange(sealed_, sealed) != sealed) key_.reset();
}

const std::string& WriteOnlyKey::get(const runtime::Cipher* cipher) {
  if (key_) return *key_;
  key_.emplace();
  if (cipher != nullptr && runtime::looks_encrypted(sealed_))
    if (const Result<runtime::Cipher::Opened> opened = cipher->open(sealed_); opened.ok()) {
      key_ = opened->text;
      is_outdated_ = opened->outdated;
    }
  return *key_;
}

std::string WriteOnlyKey::to_store(const runtime::Cipher* cipher, const runtime::Plan& plan) {
  constexpr size_t kKeyBytes = 32;
  if (cipher == nullptr) return {};
  std::string key = get(cipher);
  // An apply without changes must not need to write the state.
  if (!plan.applyable() && !is_outdated_) return sealed_;
  if (key.empty() && std::ranges::any_of(plan.changes, [](const auto& change) { return !change.write_only.empty(); }))
    if (const Result<std::string> bytes = encryption::random_bytes(kKeyBytes); bytes.ok()) key = to_hex(*bytes);
  if (key.empty()) return sealed_;
  // Sealed again, it shares the data key of the state, so that a run derives or fetches only one.
  const Result<std::string> sealed = cipher->seal(key, runtime::Cipher::Content::Other);
  if (!sealed.ok()) return sealed_;
  const bool is_encrypted = runtime::looks_encrypted(*sealed);
  key_ = is_encrypted ? key : "";
  return sealed_ = is_encrypted ? *sealed : "";
}

}  // namespace pravo::driver
