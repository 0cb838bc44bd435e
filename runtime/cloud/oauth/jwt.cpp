#include "runtime/cloud/oauth/jwt.h"

#include <algorithm>

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>

#include "ir/base/encoding.h"
#include "ir/base/free_with.h"

namespace pravo::remote::oauth {

namespace {

Failure key_failure(std::string what) {
  ERR_clear_error();
  return {Failure::Kind::Permanent, std::move(what)};
}

std::unique_ptr<BIO, FreeWith<BIO_free>> memory_input(std::string_view bytes) {
  return std::unique_ptr<BIO, FreeWith<BIO_free>>(
      BIO_new_mem_buf(bytes.empty() ? "" : bytes.data(), static_cast<int>(std::min<size_t>(bytes.size(), INT32_MAX))));
}

unsigned char* writable_bytes(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

}  // namespace

std::expected<SigningKey, Failure> key_from_pem(std::string_view pem) {
  // OpenSSL's own callback would ask for a passphrase at the terminal.
  const auto no_passphrase = [](char*, int, int, void*) { return -1; };
  SigningKey out{{PEM_read_bio_PrivateKey(memory_input(pem).get(), nullptr, no_passphrase, nullptr), EVP_PKEY_free}};
  if (!out.key) return std::unexpected(key_failure("the private key is not an unencrypted key in PEM"));
  return out;
}

std::expected<SigningKey, Failure> key_from_pkcs12(std::string_view archive, const std::string& password) {
  const std::unique_ptr<PKCS12, FreeWith<PKCS12_free>> parsed(d2i_PKCS12_bio(memory_input(archive).get(), nullptr));
  if (!parsed) return std::unexpected(key_failure("the client certificate is not a PKCS #12 archive"));
  EVP_PKEY* key = nullptr;
  X509* found = nullptr;
  if (PKCS12_parse(parsed.get(), password.c_str(), &key, &found, nullptr) != 1)
    return std::unexpected(
        key_failure("cannot open the client certificate: the password is wrong, or it uses the obsolete cipher RC2"));
  const std::unique_ptr<X509, FreeWith<X509_free>> certificate(found);
  SigningKey out{{key, EVP_PKEY_free}};
  if (!out.key || !certificate)
    return std::unexpected(key_failure("the client certificate lacks its key or its certificate"));
  out.certificate.resize(static_cast<size_t>(std::max(0, i2d_X509(found, nullptr))));
  out.thumbprint.resize(SHA_DIGEST_LENGTH);
  unsigned char* end = writable_bytes(out.certificate);
  if (out.certificate.empty() || i2d_X509(found, &end) <= 0 ||
      X509_digest(found, EVP_sha1(), writable_bytes(out.thumbprint), nullptr) != 1)
    return std::unexpected(key_failure("the client certificate is malformed"));
  return out;
}

std::expected<std::string, Failure> sign_jwt(const SigningKey& key, std::string_view header, std::string_view claims) {
  if (EVP_PKEY_base_id(key.key.get()) != EVP_PKEY_RSA)
    return std::unexpected(key_failure("the private key is not an RSA key"));
  std::string text = to_base64url(header) + '.' + to_base64url(claims);
  std::string signature(static_cast<size_t>(EVP_PKEY_size(key.key.get())), '\0');
  size_t size = signature.size();
  const std::unique_ptr<EVP_MD_CTX, FreeWith<EVP_MD_CTX_free>> context(EVP_MD_CTX_new());
  if (!context || EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key.key.get()) != 1 ||
      EVP_DigestSign(context.get(), writable_bytes(signature), &size, writable_bytes(text), text.size()) != 1)
    return std::unexpected(key_failure("cannot sign with the private key"));
  signature.resize(size);
  return text + '.' + to_base64url(signature);
}

std::string to_base64url(std::string_view bytes) {
  std::string out = to_base64(bytes);
  std::ranges::replace(out, '+', '-');
  std::ranges::replace(out, '/', '_');
  std::erase(out, '=');
  return out;
}

}  // namespace pravo::remote::oauth
