// The framing of OpenPGP data (RFC 4880), for the two things that librnp's interface does not offer.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::install::openpgp {

inline constexpr unsigned kSignatureTag = 2;

struct Packet {
  unsigned tag = 0;
  std::string_view body;
};

// Nothing if one is cut short or has no definite length, which neither keys nor signatures may lack.
std::optional<std::vector<Packet>> split_packets(std::string_view bytes);

// The same keys and subkeys, with the same fingerprints, but valid for ever: each becomes a subkey of a dummy key. The
// result serves only to check a signature's arithmetic, and says nothing about whose a key is or whether it is revoked.
std::string without_expiry(std::string_view keys);

}  // namespace pravo::install::openpgp
