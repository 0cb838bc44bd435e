// Public keys in SSH's binary encoding, and their signatures. libssh offers no way to verify a signature.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::ssh {

struct PublicKey {
  std::string bytes;  // what the base64 of a `.pub` file encodes

  // "ssh-ed25519"
  std::string_view type() const;
  bool operator==(const PublicKey&) const = default;
};

// Takes a key of any type, also of one that is newer than this code, but no certificate.
std::optional<PublicKey> parse_public_key(std::string_view bytes);

// The algorithms that a key of this type signs with, without the SHA-1 of `ssh-rsa`.
std::vector<std::string_view> signature_algorithms(std::string_view key_type);

// Accepts what OpenSSH's default `CASignatureAlgorithms` does, and so neither SHA-1 nor DSA.
bool is_signed_by(const PublicKey& key, std::string_view signature, std::string_view data);

}  // namespace pravo::ssh
