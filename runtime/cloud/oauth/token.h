// OAuth 2.0 access tokens: asking for one, and keeping it fresh.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/net/credential_cache.h"
#include "runtime/net/web.h"

namespace pravo::remote::oauth {

// Seconds since 1970.
int64_t now();

struct Token {
  static constexpr int64_t kNever = INT64_MAX;
  std::string text;
  int64_t expires = kNever;

  bool operator==(const Token& other) const { return text == other.text; }
};

using SharedTokens = CredentialCache<Token>;

// Any thread may use it.
class TokenCache {
 public:
  explicit TokenCache(std::function<std::expected<Token, Failure>()> fetch, int64_t (*clock)() = &now)
      : fetch_(std::move(fetch)), clock_(clock) {}

  // Renews the token before it expires. If that fails, the old one is used as long as it lasts.
  std::expected<std::string, Failure> get();
  // After a server has refused `text`. True if there is another one now.
  bool replace(const std::string& text);

 private:
  Status renew();

  const std::function<std::expected<Token, Failure>()> fetch_;
  int64_t (*const clock_)();
  std::mutex mutex_;
  Token token_;
  int64_t renew_at_ = 0;
};

using Fields = std::vector<std::pair<std::string, std::string>>;

// `name=value&...`, for a query or a form.
std::string encode_fields(const Fields& fields);
std::string with_query(std::string_view url, const Fields& fields);

// A server's error code, or empty if it is not a plain word. Other parts of an error may echo a credential.
std::string plain_code(std::string code);

// The body of a successful reply of an identity service. `action` completes "cannot ...".
std::expected<std::string, Failure> ask(Web& web, const WebRequest& request, std::string_view action);
// The same, for a reply with `access_token`.
std::expected<Token, Failure> ask_for_token(Web& web, const WebRequest& request, std::string_view action);
std::expected<Token, Failure> post_token_form(Web& web, const std::string& url, const Fields& form,
                                              std::string_view action);

// For metadata servers, which a proxy cannot reach and should not see.
WebOptions without_proxy(WebOptions options);

// A failure names `origin`, such as "`credentials`", and not the path: a misplaced secret may stand in its place.
std::expected<std::string, Failure> read_credential_file(const Environment& environment, std::string_view path,
                                                         std::string_view origin);

}  // namespace pravo::remote::oauth
