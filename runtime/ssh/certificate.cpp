#include "runtime/ssh/certificate.h"

#include <algorithm>

#include <llvm/ADT/StringRef.h>

#include "ir/functions/private_key.h"

namespace pravo::ssh {

namespace {

constexpr uint32_t kHostCertificateType = 2;

// 0 for a type that libssh cannot verify a host by.
int key_field_count(std::string_view type) {
  if (type == "ssh-ed25519") return 1;
  return type == "ssh-rsa" || type.starts_with("ecdsa-sha2-") ? 2 : 0;
}

}  // namespace

std::optional<Certificate> parse_certificate(std::string_view bytes) {
  functions::SshReader fields(bytes);
  llvm::StringRef type = fields.field();
  if (!type.consume_back(kCertificateSuffix) || key_field_count(type) == 0) return std::nullopt;
  fields.field();  // the nonce
  StrBuilder key;
  functions::append_ssh_field(key, type);
  for (int i = 0; i < key_field_count(type); ++i) functions::append_ssh_field(key, fields.field());

  Certificate out;
  out.key.bytes = key.view();
  fields.long_number();  // the serial number
  out.is_for_host = fields.number() == kHostCertificateType;
  fields.field();  // the key id
  functions::SshReader principals(fields.field());
  while (!principals.rest().empty()) out.principals.emplace_back(principals.field());
  out.valid_from = fields.long_number();
  out.expires_at = fields.long_number();
  out.has_critical_options = !fields.field().empty();
  fields.field();  // the extensions
  fields.field();  // reserved
  out.authority.bytes = fields.field();
  const std::string_view signed_part = bytes.substr(0, bytes.size() - fields.rest().size());
  const std::string_view signature = fields.field();
  if (!fields.is_complete() || !principals.is_complete()) return std::nullopt;
  out.is_signed = is_signed_by(out.authority, signature, signed_part);
  return out;
}

std::string_view certificate_fault(const Certificate& certificate, std::string_view host, uint64_t now) {
  if (!certificate.is_signed) return "its signature is wrong, or uses SHA-1 or DSA";
  if (!certificate.is_for_host) return "it is a user certificate";
  if (now < certificate.valid_from) return "it is not valid yet";
  if (now >= certificate.expires_at) return "it has expired";
  // Without principals, it is valid for every host.
  const auto is_host = [&](llvm::StringRef principal) { return principal.equals_insensitive(host); };
  if (!certificate.principals.empty() && std::ranges::none_of(certificate.principals, is_host))
    return "the host name is not among its principals";
  // None is defined for hosts.
  if (certificate.has_critical_options) return "it has a critical option";
  return {};
}

}  // namespace pravo::ssh
