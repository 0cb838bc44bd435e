#include "runtime/ssh/host_check.h"

#include <ctime>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

namespace pravo::ssh {

namespace {

// Behind a load balancer, each connection may reach another machine, which has its own key and certificate.
constexpr int kMaxCertificateScans = 8;

Failure revoked_failure(std::string_view what) {
  return {Failure::Kind::Permanent, fmt::format("{} is marked as revoked in known_hosts", what),
          "someone may be using a stolen key; ask the host's administrator"};
}

Failure unexpected_host_key(const HostKeys& expected) {
  if (expected.is_fixed)
    return {Failure::Kind::Permanent,
            "the host key does not match the expected one; the connection may have been intercepted",
            "if the machine was replaced, configure its new host key"};
  if (!expected.listed_at.empty())
    return {Failure::Kind::Permanent,
            "the host key does not match the one in known_hosts; the connection may have been intercepted",
            fmt::format("if the machine was replaced, remove {}, or set `host_key`", expected.listed_at)};
  if (!expected.unreadable_at.empty())
    return {Failure::Kind::Permanent,
            fmt::format("cannot read {}, which may hold the key of this host", expected.unreadable_at),
            "repair or remove it, or set `host_key`; known_hosts must be a UTF-8 file with lines of the form "
            "`HOST TYPE KEY`"};
  return {Failure::Kind::Permanent,
          fmt::format("the host key is not in known_hosts{}",
                      expected.authorities.empty() ? "" : ", and has no certificate from a `@cert-authority` there"),
          "set `host_key` to the output of `ssh-keyscan`, or trust the first key of a new machine with "
          "`accept_new_host_key = true`"};
}

}  // namespace

Status expected_host_keys(const Target& target, HostKeys& out) {
  if (target.accepted_keys) {
    out = *target.accepted_keys;
  } else if (!target.host_key.empty()) {
    std::optional<HostKeys> configured = parse_host_key_argument(target.host_key);
    if (!configured)
      return Failure{
          Failure::Kind::Permanent, "the configured host key is not a valid public key",
          "use the `.pub` file of the server or of its certificate authority, or the output of `ssh-keyscan`"};
    out = std::move(*configured);
  } else if (target.trust != HostTrust::Any) {
    out = find_known_host(read_known_hosts_files(), target.address.host, target.address.port);
  }
  return {};
}

Status check_host_key(const Target& target, const PublicKey& presented, const CertificateSource& get_certificate,
                      HostKeys& expected) {
  if (llvm::is_contained(expected.revoked, presented)) return revoked_failure("the host key");
  const bool needs_no_certificate =
      llvm::is_contained(expected.keys, presented) || (expected.is_new() && target.trust != HostTrust::Known);
  // Only the certificate tells whether a revoked authority has signed the key.
  const bool scans = !expected.revoked.empty() || (!needs_no_certificate && !expected.authorities.empty());
  for (int scan = 0; scans && scan < kMaxCertificateScans; ++scan) {
    std::optional<Certificate> certificate;
    if (Status failure = get_certificate(certificate)) return failure;
    if (!certificate) break;
    if (llvm::is_contained(expected.revoked, certificate->key)) return revoked_failure("the host key");
    if (llvm::is_contained(expected.revoked, certificate->authority))
      return revoked_failure("the authority of the host certificate");
    if (needs_no_certificate || !llvm::is_contained(expected.authorities, certificate->authority)) break;
    const auto now = static_cast<uint64_t>(std::time(nullptr));
    if (const std::string_view fault = certificate_fault(*certificate, target.address.host, now); !fault.empty())
      return Failure{Failure::Kind::Permanent, fmt::format("the host certificate is not valid: {}", fault),
                     "`ssh-keyscan -c HOST | ssh-keygen -L -f -` shows the certificate"};
    expected.keys.insert(expected.keys.begin(), certificate->key);
    if (certificate->key == presented) return {};
    if (certificate->key.type() != presented.type()) break;
  }
  return needs_no_certificate ? Status() : unexpected_host_key(expected);
}

}  // namespace pravo::ssh
