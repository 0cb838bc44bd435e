// Passes private keys and their certificates to libssh, and takes host keys from it.
#pragma once

#include <memory>

#include "runtime/ssh/library.h"
#include "runtime/ssh/target.h"

namespace pravo::ssh {

struct FreeKey {
  void operator()(ssh_key key) const { libssh().ssh_key_free(key); }
};
using Key = std::unique_ptr<ssh_key_struct, FreeKey>;

inline constexpr const char* kEmptyKeyAdvice = "check that the variable, file or CI secret with the key is set";

// The private key with its certificate. `out` stays empty if the credentials have no key.
Status read_identity(const Credentials& credentials, Key& out);

PublicKey export_public_key(const Key& key);

}  // namespace pravo::ssh
