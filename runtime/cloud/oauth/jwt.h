// JSON Web Tokens, signed with RS256, by which a client proves that it has a private key.
#pragma once

#include <expected>
#include <memory>
#include <string>
#include <string_view>

#include "runtime/support/outcome.h"

struct evp_pkey_st;

namespace pravo::remote::oauth {

struct SigningKey {
  std::shared_ptr<evp_pkey_st> key;
  std::string certificate{};  // in DER, of a PKCS #12 archive
  std::string thumbprint{};   // its SHA-1
};

std::expected<SigningKey, Failure> key_from_pem(std::string_view pem);
std::expected<SigningKey, Failure> key_from_pkcs12(std::string_view archive, const std::string& password);

// `header` and `claims` are JSON objects.
std::expected<std::string, Failure> sign_jwt(const SigningKey& key, std::string_view header, std::string_view claims);

std::string to_base64url(std::string_view bytes);

}  // namespace pravo::remote::oauth
