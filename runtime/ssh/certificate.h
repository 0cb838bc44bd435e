// Host certificates, as PROTOCOL.certkeys of OpenSSH describes them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/ssh/public_key.h"

namespace pravo::ssh {

// The type of a certificate is that of its key, followed by this.
inline constexpr std::string_view kCertificateSuffix = "-cert-v01@openssh.com";

struct Certificate {
  PublicKey key;
  PublicKey authority;
  bool is_signed = false;  // by `authority`, whom the caller may or may not trust
  bool is_for_host = false;
  bool has_critical_options = false;
  std::vector<std::string> principals;
  uint64_t valid_from = 0;  // seconds since 1970
  uint64_t expires_at = 0;
};

std::optional<Certificate> parse_certificate(std::string_view bytes);

// Why it does not certify its key for `host` at the time `now`, as in "it has expired". Empty if it does.
std::string_view certificate_fault(const Certificate& certificate, std::string_view host, uint64_t now);

}  // namespace pravo::ssh
