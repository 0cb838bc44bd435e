// Detached OpenPGP signatures, checked with librnp, which is loaded on first use.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace pravo::install::openpgp {

// Why librnp cannot be used, or empty. The other functions require that it can.
std::string library_fault();

// The packets in the first block of ASCII armor.
std::optional<std::string> dearmor(std::string_view text);

struct Verdict {
  enum class Kind : uint8_t {
    Valid,          // whatever has expired since
    UnknownIssuer,  // none of the keys has made a signature
    Revoked,
    Invalid,
    MalformedKey,
    MalformedSignature,
  } kind = Kind::Invalid;
  std::string fingerprint{};  // of the signer's primary key, in upper case
  bool key_expired = false;
  bool signature_expired = false;  // or it is dated in the future
};

// Judges the first of the signatures that one of the keys has issued. Both are binary packets.
Verdict verify(std::string_view document, std::string_view signatures, std::string_view keys);

}  // namespace pravo::install::openpgp
