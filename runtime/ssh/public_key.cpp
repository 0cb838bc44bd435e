#include "runtime/ssh/public_key.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>

#include <algorithm>
#include <memory>

#include "ir/base/check.h"
#include "ir/base/free_with.h"
#include "ir/functions/private_key.h"
#include "runtime/support/digest.h"

namespace pravo::ssh {

namespace {

using functions::SshReader;
using Verifier = std::unique_ptr<EVP_PKEY, FreeWith<EVP_PKEY_free>>;
using Integer = std::unique_ptr<BIGNUM, FreeWith<BN_free>>;

constexpr int kMinRsaBits = 1024;
constexpr size_t kFlagsAndCounterSize = 5;

struct SignatureScheme {
  std::string_view name;
  std::string_view key_type;
  const char* digest;  // null for Ed25519
  const char* curve;   // of ECDSA
};

constexpr SignatureScheme kSignatureSchemes[] = {
    {"ssh-ed25519", "ssh-ed25519", nullptr, nullptr},
    {"sk-ssh-ed25519@openssh.com", "sk-ssh-ed25519@openssh.com", nullptr, nullptr},
    {"ecdsa-sha2-nistp256", "ecdsa-sha2-nistp256", "SHA256", "P-256"},
    {"ecdsa-sha2-nistp384", "ecdsa-sha2-nistp384", "SHA384", "P-384"},
    {"ecdsa-sha2-nistp521", "ecdsa-sha2-nistp521", "SHA512", "P-521"},
    {"sk-ecdsa-sha2-nistp256@openssh.com", "sk-ecdsa-sha2-nistp256@openssh.com", "SHA256", "P-256"},
    {"rsa-sha2-512", "ssh-rsa", "SHA512", nullptr},
    {"rsa-sha2-256", "ssh-rsa", "SHA256", nullptr},
};

const unsigned char* unsigned_data(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

Integer read_integer(SshReader& fields) {
  const std::string_view bytes = fields.field();
  Integer out(BN_bin2bn(unsigned_data(bytes), static_cast<int>(bytes.size()), nullptr));
  PRAVOC_CHECK(out != nullptr);
  return out;
}

// Null if OpenSSL does not take the key.
Verifier read_verifier(const SignatureScheme& scheme, SshReader& key) {
  const std::unique_ptr<OSSL_PARAM_BLD, FreeWith<OSSL_PARAM_BLD_free>> builder(OSSL_PARAM_BLD_new());
  PRAVOC_CHECK(builder != nullptr);
  const bool is_rsa = scheme.key_type == "ssh-rsa";
  const Integer exponent = is_rsa ? read_integer(key) : nullptr;
  const Integer modulus = is_rsa ? read_integer(key) : nullptr;
  if (is_rsa) {
    if (BN_num_bits(modulus.get()) < kMinRsaBits) return nullptr;
    OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
    OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
  } else {
    if (scheme.curve != nullptr) {
      key.field();  // the curve, which the type names too
      OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, scheme.curve, 0);
    }
    const std::string_view point = key.field();
    if (point.empty()) return nullptr;
    OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
  }
  const char* other_algorithm = scheme.curve != nullptr ? "EC" : "ED25519";
  const std::unique_ptr<OSSL_PARAM, FreeWith<OSSL_PARAM_free>> params(OSSL_PARAM_BLD_to_param(builder.get()));
  const std::unique_ptr<EVP_PKEY_CTX, FreeWith<EVP_PKEY_CTX_free>> context(
      EVP_PKEY_CTX_new_from_name(nullptr, is_rsa ? "RSA" : other_algorithm, nullptr));
  EVP_PKEY* out = nullptr;
  if (!params || !context || EVP_PKEY_fromdata_init(context.get()) != 1 ||
      EVP_PKEY_fromdata(context.get(), &out, EVP_PKEY_PUBLIC_KEY, params.get()) != 1)
    return nullptr;
  return Verifier(out);
}

// SSH writes an ECDSA signature as two fields, and OpenSSL wants DER. Empty if it is malformed.
std::string ecdsa_in_der(std::string_view signature) {
  SshReader fields(signature);
  Integer r = read_integer(fields);
  Integer s = read_integer(fields);
  if (!fields.is_complete()) return {};
  const std::unique_ptr<ECDSA_SIG, FreeWith<ECDSA_SIG_free>> pair(ECDSA_SIG_new());
  PRAVOC_CHECK(pair && ECDSA_SIG_set0(pair.get(), r.release(), s.release()) == 1);
  std::string out(static_cast<size_t>(std::max(0, i2d_ECDSA_SIG(pair.get(), nullptr))), '\0');
  auto* end = reinterpret_cast<unsigned char*>(out.data());
  i2d_ECDSA_SIG(pair.get(), &end);
  return out;
}

}  // namespace

std::string_view PublicKey::type() const { return SshReader(bytes).field(); }

std::optional<PublicKey> parse_public_key(std::string_view bytes) {
  SshReader fields(bytes);
  const std::string_view type = fields.field();
  if (type.empty() || type.find("-cert") != std::string_view::npos || fields.rest().empty()) return std::nullopt;
  while (!fields.rest().empty()) fields.field();
  if (!fields.is_complete()) return std::nullopt;
  return PublicKey{std::string(bytes)};
}

std::vector<std::string_view> signature_algorithms(std::string_view key_type) {
  std::vector<std::string_view> out;
  for (const SignatureScheme& scheme : kSignatureSchemes)
    if (scheme.key_type == key_type) out.push_back(scheme.name);
  return out;
}

bool is_signed_by(const PublicKey& key, std::string_view signature, std::string_view data) {
  SshReader key_fields(key.bytes);
  SshReader signature_fields(signature);
  const auto* scheme = std::ranges::find(kSignatureSchemes, signature_fields.field(), &SignatureScheme::name);
  if (scheme == std::end(kSignatureSchemes) || key_fields.field() != scheme->key_type) return false;
  const Verifier verifier = read_verifier(*scheme, key_fields);
  std::string value(signature_fields.field());
  if (scheme->curve != nullptr) value = ecdsa_in_der(value);
  std::string message(data);
  // What a security key signs is described in PROTOCOL.u2f of OpenSSH.
  if (scheme->name.starts_with("sk-"))
    message = runtime::sha256(key_fields.field()) + std::string(signature_fields.take(kFlagsAndCounterSize)) +
              runtime::sha256(data);
  const std::unique_ptr<EVP_MD_CTX, FreeWith<EVP_MD_CTX_free>> context(EVP_MD_CTX_new());
  return verifier && context && key_fields.is_complete() && signature_fields.is_complete() &&
         EVP_DigestVerifyInit_ex(context.get(), nullptr, scheme->digest, nullptr, nullptr, verifier.get(), nullptr) ==
             1 &&
         EVP_DigestVerify(context.get(), unsigned_data(value), value.size(), unsigned_data(message), message.size()) ==
             1;
}

}  // namespace pravo::ssh
