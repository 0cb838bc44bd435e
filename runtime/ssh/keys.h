// Reads private keys, certificates and host keys for libssh.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/ssh/library.h"
#include "runtime/ssh/target.h"

namespace pravo::ssh {

struct FreeKey {
  void operator()(ssh_key key) const { libssh().ssh_key_free(key); }
};
using Key = std::unique_ptr<ssh_key_struct, FreeKey>;

// The private key with its certificate. `out` stays empty if the credentials have no key.
Status read_identity(const Credentials& credentials, Key& out);

// One key for each line of `.pub` files or of `ssh-keyscan`. Empty if a line is neither a key nor a comment.
std::vector<Key> read_host_keys(std::string_view text);

std::string key_type(const Key& key);
// "ssh-ed25519 AAAA..."
std::string public_key_text(const Key& key);

}  // namespace pravo::ssh
