#include "runtime/install/signature.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "runtime/install/hashicorp_keys.h"
#include "runtime/install/openpgp.h"

namespace pravo::install {

namespace {

using openpgp::Verdict;

std::string key_id_of(const std::string& fingerprint) {
  constexpr size_t kDigits = 16;
  return fingerprint.substr(fingerprint.size() - std::min(kDigits, fingerprint.size()));
}

// Empty if the policy accepts the signature.
std::string objection_to(const Verdict& verdict, const SignaturePolicy& policy) {
  const std::string key = key_id_of(verdict.fingerprint);
  switch (verdict.kind) {
    case Verdict::Kind::Valid:
      if (verdict.signature_expired && !policy.allow_expired_signature)
        return fmt::format("the signature by key {} has expired, or is dated in the future", key);
      return verdict.key_expired && !policy.allow_expired_key ? fmt::format("the signing key {} has expired", key) : "";
    case Verdict::Kind::UnknownIssuer:
      return "the checksums are not signed by any key that the registry lists for it";
    case Verdict::Kind::Revoked:
      return fmt::format("the signing key {} has been revoked", key);
    case Verdict::Kind::Invalid:
      return fmt::format("the signature by key {} does not match the checksums", key);
    case Verdict::Kind::MalformedKey:
      return "the registry lists a signing key that is not an OpenPGP public key in ASCII armor";
    case Verdict::Kind::MalformedSignature:
      return "the signature file is not a binary, detached OpenPGP signature";
  }
  return "the signature cannot be checked";
}

bool is_partner_key(std::string_view key, const std::string& trust_signature, const TrustAnchors& anchors) {
  const Verdict verdict = openpgp::verify(key, openpgp::dearmor(trust_signature).value_or(""),
                                          openpgp::dearmor(anchors.partner_key).value_or(""));
  return verdict.kind == Verdict::Kind::Valid && !verdict.signature_expired;
}

}  // namespace

SignaturePolicy signature_policy(Dialect dialect, std::string_view host, const Environment& environment) {
  if (dialect != Dialect::OpenTofu)
    return {.anchors = {kHashiCorpFingerprint, kHashiCorpPartnerKey}, .allow_expired_key = true};
  const bool allow_expired = environment.get("OPENTOFU_ENFORCE_GPG_EXPIRATION") != "true";
  return {.anchors = {},
          .allow_unsigned =
              host == default_registry(dialect) && environment.get("OPENTOFU_ENFORCE_GPG_VALIDATION") != "true",
          .allow_expired_key = allow_expired,
          .allow_expired_signature = allow_expired,
          .warn_expired = true};
}

std::expected<Signer, std::string> verify_checksums(std::string_view document, std::string_view signature,
                                                    std::span<const SigningKey> keys, const SignaturePolicy& policy) {
  if (keys.empty() && policy.allow_unsigned) return Signer{Signer::Kind::Unsigned, "", false};
  if (keys.empty()) return std::unexpected("the registry lists no signing key for it");
  if (const std::string why = openpgp::library_fault(); !why.empty())
    return std::unexpected("cannot load librnp: " + why);
  for (const SigningKey& key : keys) {
    // A trust signature covers exactly these bytes, so no other part of the armor may supply a key.
    const std::optional<std::string> packets = openpgp::dearmor(key.armor);
    const Verdict verdict =
        packets ? openpgp::verify(document, signature, *packets) : Verdict{Verdict::Kind::MalformedKey};
    if (verdict.kind == Verdict::Kind::UnknownIssuer) continue;
    if (std::string why = objection_to(verdict, policy); !why.empty()) return std::unexpected(std::move(why));
    Signer signer{Signer::Kind::Author, key_id_of(verdict.fingerprint),
                  policy.warn_expired && (verdict.key_expired || verdict.signature_expired)};
    if (verdict.fingerprint == policy.anchors.official_fingerprint) {
      signer.kind = Signer::Kind::HashiCorp;
    } else if (!key.trust_signature.empty() && !policy.anchors.partner_key.empty()) {
      if (!is_partner_key(*packets, key.trust_signature, policy.anchors))
        return std::unexpected(
            fmt::format("the trust signature of key {} is not from HashiCorp's partner key", signer.key_id));
      signer.kind = Signer::Kind::Partner;
    }
    return signer;
  }
  return std::unexpected(objection_to({Verdict::Kind::UnknownIssuer}, policy));
}

}  // namespace pravo::install
