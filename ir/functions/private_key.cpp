#include "ir/functions/private_key.h"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>

#include <initializer_list>
#include <optional>
#include <utility>

#include "ir/base/encoding.h"
#include "ir/base/free_with.h"

namespace pravo::functions {

namespace {

using BigNum = std::unique_ptr<BIGNUM, FreeWith<BN_clear_free>>;
using ParamBuilder = std::unique_ptr<OSSL_PARAM_BLD, FreeWith<OSSL_PARAM_BLD_free>>;
using Params = std::unique_ptr<OSSL_PARAM, FreeWith<OSSL_PARAM_free>>;

BigNum to_number(std::string_view bytes) {
  return BigNum(
      BN_bin2bn(reinterpret_cast<const unsigned char*>(bytes.data()), static_cast<int>(bytes.size()), nullptr));
}

PrivateKey make_key(const char* algorithm, OSSL_PARAM_BLD* builder) {
  Params params(OSSL_PARAM_BLD_to_param(builder));
  std::unique_ptr<EVP_PKEY_CTX, FreeWith<EVP_PKEY_CTX_free>> context(
      EVP_PKEY_CTX_new_from_name(nullptr, algorithm, nullptr));
  EVP_PKEY* key = nullptr;
  if (!params || !context || EVP_PKEY_fromdata_init(context.get()) != 1 ||
      EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_KEYPAIR, params.get()) != 1)
    return nullptr;
  return PrivateKey(key);
}

PrivateKey make_rsa_key(SshReader& fields) {
  const BigNum n = to_number(fields.field());
  const BigNum e = to_number(fields.field());
  const BigNum d = to_number(fields.field());
  const BigNum inverse = to_number(fields.field());
  const BigNum p = to_number(fields.field());
  const BigNum q = to_number(fields.field());
  const BigNum dp(BN_new());
  const BigNum dq(BN_new());
  const BigNum less(BN_new());
  const std::unique_ptr<BN_CTX, FreeWith<BN_CTX_free>> context(BN_CTX_new());
  auto exponent = [&](const BigNum& out, const BigNum& prime) {
    return BN_sub(less.get(), prime.get(), BN_value_one()) == 1 &&
           BN_mod(out.get(), d.get(), less.get(), context.get()) == 1;
  };
  if (BN_is_zero(p.get()) || BN_is_zero(q.get()) || !exponent(dp, p) || !exponent(dq, q)) return nullptr;
  ParamBuilder builder(OSSL_PARAM_BLD_new());
  const std::initializer_list<std::pair<const char*, const BIGNUM*>> parts = {
      {OSSL_PKEY_PARAM_RSA_N, n.get()},          {OSSL_PKEY_PARAM_RSA_E, e.get()},
      {OSSL_PKEY_PARAM_RSA_D, d.get()},          {OSSL_PKEY_PARAM_RSA_FACTOR1, p.get()},
      {OSSL_PKEY_PARAM_RSA_FACTOR2, q.get()},    {OSSL_PKEY_PARAM_RSA_EXPONENT1, dp.get()},
      {OSSL_PKEY_PARAM_RSA_EXPONENT2, dq.get()}, {OSSL_PKEY_PARAM_RSA_COEFFICIENT1, inverse.get()}};
  for (const auto& [name, number] : parts)
    if (OSSL_PARAM_BLD_push_BN(builder.get(), name, number) != 1) return nullptr;
  return make_key("RSA", builder.get());
}

PrivateKey make_ec_key(SshReader& fields) {
  const std::string_view curve = fields.field();
  const std::string_view point = fields.field();
  const BigNum secret = to_number(fields.field());
  const char* group = curve == "nistp256"   ? "P-256"
                      : curve == "nistp384" ? "P-384"
                      : curve == "nistp521" ? "P-521"
                                            : nullptr;
  ParamBuilder builder(OSSL_PARAM_BLD_new());
  if (group == nullptr || OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, group, 0) != 1 ||
      OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size()) != 1 ||
      OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_PRIV_KEY, secret.get()) != 1)
    return nullptr;
  return make_key("EC", builder.get());
}

PrivateKey make_ed25519_key(SshReader& fields) {
  constexpr size_t kSize = 32;
  fields.field();  // the public key, which follows from the seed
  const std::string_view secret = fields.field();
  if (secret.size() != 2 * kSize) return nullptr;
  return PrivateKey(EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr,
                                                 reinterpret_cast<const unsigned char*>(secret.data()), kSize));
}

// What ssh-keygen writes (PROTOCOL.key of OpenSSH): base64 of fields between two marker lines.
PrivateKey read_openssh(std::string_view text) {
  constexpr std::string_view kBegin = "-----BEGIN OPENSSH PRIVATE KEY-----";
  constexpr std::string_view kEnd = "-----END OPENSSH PRIVATE KEY-----";
  constexpr std::string_view kMagic("openssh-key-v1\0", 15);
  const size_t begin = text.find(kBegin);
  const size_t end = text.find(kEnd);
  if (begin == std::string_view::npos || end == std::string_view::npos || end < begin) return nullptr;
  std::optional<Str> body = decode_base64(text.substr(begin + kBegin.size(), end - begin - kBegin.size()));
  if (!body || !body->view().starts_with(kMagic)) return nullptr;
  body->wipe_on_free();
  SshReader outer(body->view().substr(kMagic.size()));
  const bool is_clear = outer.field() == "none";
  outer.field();  // the key derivation function
  outer.field();  // and its options
  const uint32_t count = outer.number();
  outer.field();  // the public key
  SshReader inner(outer.field());
  const uint32_t check = inner.number();
  if (!is_clear || count != 1 || check != inner.number()) return nullptr;
  const std::string_view type = inner.field();
  if (type == "ssh-rsa") return make_rsa_key(inner);
  if (type.starts_with("ecdsa-sha2-")) return make_ec_key(inner);
  return type == "ssh-ed25519" ? make_ed25519_key(inner) : nullptr;
}

// A key with a passphrase is refused rather than asking the terminal for it.
int no_passphrase(char*, int, int, void*) { return -1; }

}  // namespace

void FreePrivateKey::operator()(evp_pkey_st* key) const { EVP_PKEY_free(key); }

PrivateKey read_private_key(std::string_view text) {
  if (text.find("-----BEGIN OPENSSH PRIVATE KEY-----") != std::string_view::npos) return read_openssh(text);
  std::unique_ptr<BIO, FreeWith<BIO_free>> bio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  return PrivateKey(bio ? PEM_read_bio_PrivateKey(bio.get(), nullptr, no_passphrase, nullptr) : nullptr);
}

void append_ssh_number(StrBuilder& out, uint32_t number) {
  for (int shift = 24; shift >= 0; shift -= 8) out += static_cast<char>(number >> shift);
}

void append_ssh_field(StrBuilder& out, std::string_view bytes) {
  append_ssh_number(out, static_cast<uint32_t>(bytes.size()));
  out += bytes;
}

std::string_view SshReader::take(size_t size) {
  has_failed_ = has_failed_ || size > rest_.size();
  if (has_failed_) return rest_ = {};
  const std::string_view out = rest_.substr(0, size);
  rest_.remove_prefix(size);
  return out;
}

uint32_t SshReader::number() {
  uint32_t value = 0;
  for (const char byte : take(sizeof value)) value = value << 8 | static_cast<unsigned char>(byte);
  return value;
}

uint64_t SshReader::long_number() {
  const uint64_t high = number();
  return high << 32 | number();
}

}  // namespace pravo::functions
