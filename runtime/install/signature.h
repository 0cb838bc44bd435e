// Who has signed a registry's list of checksums, and whether that signature is good enough to install a package.
#pragma once

#include <cstdint>
#include <expected>
#include <span>
#include <string>
#include <string_view>

#include "ir/base/dialect.h"
#include "ir/base/environment.h"

namespace pravo::install {

// A key that the registry names for a provider.
struct SigningKey {
  std::string armor;
  std::string trust_signature;  // of the partner key over this key; may be empty
};

struct Signer {
  enum class Kind : uint8_t {
    None,      // the package does not come from a registry
    Unsigned,  // the registry has no key for it, and the policy allows that
    Author,    // only the registry vouches for the key
    Partner,
    HashiCorp,
  } kind = Kind::None;
  std::string key_id;         // of the primary key
  bool warn_expired = false;  // the key or the signature has expired, and the policy warns of that
};

// The keys that establish an identity. Without them, every signer is an author.
struct TrustAnchors {
  std::string_view official_fingerprint;
  std::string_view partner_key;
};

struct SignaturePolicy {
  TrustAnchors anchors;
  bool allow_unsigned = false;
  bool allow_expired_key = false;
  bool allow_expired_signature = false;
  bool warn_expired = false;
};

// The rules of Terraform, or of OpenTofu in its dialect, for the providers of a registry.
SignaturePolicy signature_policy(Dialect dialect, std::string_view host, const Environment& environment);

// Fails if `signature` does not authenticate `document`.
std::expected<Signer, std::string> verify_checksums(std::string_view document, std::string_view signature,
                                                    std::span<const SigningKey> keys, const SignaturePolicy& policy);

}  // namespace pravo::install
