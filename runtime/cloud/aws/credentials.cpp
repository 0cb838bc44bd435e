#include "runtime/cloud/aws/credentials.h"

#include <algorithm>
#include <ctime>
#include <limits>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "runtime/cloud/aws/replies.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::aws {

int64_t seconds_now() { return std::chrono::system_clock::to_time_t(std::chrono::system_clock::now()); }

std::optional<int64_t> parse_time(std::string_view text) {
  const std::string whole(text);
  std::tm parts{};
  const char* end = ::strptime(whole.c_str(), "%Y-%m-%dT%H:%M:%S", &parts);
  if (end == nullptr) return std::nullopt;
  const int64_t seconds = ::timegm(&parts);
  llvm::StringRef zone(end);
  if (zone.consume_front(".")) zone = zone.ltrim("0123456789");
  if (zone.empty() || zone == "UTC") return seconds;
  end = ::strptime(zone.data(), "%z", &parts);
  if (end == nullptr || *end != '\0') return std::nullopt;
  return seconds - parts.tm_gmtoff;
}

std::expected<Credentials, Failure> checked_credentials(Credentials keys, std::string_view expiration,
                                                        std::string_view source) {
  if (keys.access_key.empty() || keys.secret_key.empty())
    return std::unexpected(permanent(fmt::format("{} did not give both an access key and a secret key", source)));
  if (expiration.empty()) return keys;
  keys.expires = parse_time(expiration);
  if (!keys.expires) return std::unexpected(permanent(fmt::format("{} gave a malformed expiration time", source)));
  return keys;
}

std::expected<Credentials, Failure> parse_credentials(std::string_view json, std::string_view token_name,
                                                      std::string_view source) {
  const JsonView keys(json);
  return checked_credentials({keys["AccessKeyId"].text(), keys["SecretAccessKey"].text(), keys[token_name].text()},
                             keys["Expiration"].text(), source);
}

}  // namespace pravo::remote::aws
