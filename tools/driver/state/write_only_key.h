// The key for the digests of write-only arguments in an encrypted state (docs/decisions/write-only-digests.md). The
// state holds it in an envelope of its own, so a decrypted copy of the state does not let its reader test guesses.
#pragma once

#include <optional>
#include <string>

#include "runtime/plan/plan.h"
#include "runtime/support/cipher.h"

namespace pravo::driver {

// Each `cipher` is that of the state, and may be null.
class WriteOnlyKey {
 public:
  void take_stored(const std::string& sealed);
  // Empty if the state has no key that can be opened.
  const std::string& get(const runtime::Cipher* cipher);
  // For ApplyRecords::write_only_key. It makes a key if the plan sends the first write-only argument.
  std::string to_store(const runtime::Cipher* cipher, const runtime::Plan& plan);

 private:
  std::string sealed_;
  std::optional<std::string> key_;
  bool is_outdated_ = false;  // a fallback has opened it
};

}  // namespace pravo::driver
