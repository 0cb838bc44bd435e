// AWS credentials.
#pragma once

#include <chrono>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/net/credential_cache.h"

namespace pravo::remote::aws {

struct Credentials {
  std::string access_key;
  std::string secret_key;
  std::string token{};
  std::optional<int64_t> expires{};  // in seconds since 1970

  bool operator==(const Credentials&) const = default;
};

int64_t seconds_now();
// RFC 3339, also with `UTC` for `Z`, which older versions of the AWS CLI wrote.
std::optional<int64_t> parse_time(std::string_view text);

// Fails, naming `source`, if a key is missing or `expiration` is neither empty nor a time.
std::expected<Credentials, Failure> checked_credentials(Credentials keys, std::string_view expiration,
                                                        std::string_view source);
// Of the JSON object that processes and metadata services give. They differ in the name of the token.
std::expected<Credentials, Failure> parse_credentials(std::string_view json, std::string_view token_name,
                                                      std::string_view source);

using KeyCache = CredentialCache<Credentials>;

}  // namespace pravo::remote::aws
