// Access tokens for Google Cloud, from the credentials that a user has (docs/reference/backends/gcs.md).
#pragma once

#include <string>
#include <vector>

#include "runtime/cloud/oauth/token.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::google {

inline constexpr std::string_view kPublicUniverse = "googleapis.com";

struct CredentialOptions {
  Environment environment;
  std::string scope;
  std::string access_token{};
  std::string credentials{};  // JSON, or the path of such a file. With neither: the application default credentials
  std::string impersonate{};
  std::vector<std::string> delegates{};
  std::string universe{kPublicUniverse};
};

// It reads nothing and makes no request until a token is needed.
class Credentials {
 public:
  explicit Credentials(CredentialOptions options);
  oauth::TokenCache& tokens() { return tokens_; }

 private:
  using Token = Outcome<oauth::Token>;

  Token fetch();
  Token own_token(const std::string& scope);
  Token from_file(std::string_view path, std::string_view origin, const std::string& scope);
  Token from_json(const JsonView& json, const std::string& scope);
  Token from_service_account(const JsonView& json, const std::string& scope);
  Token from_external_account(const JsonView& json, const std::string& scope);
  Outcome<std::string> subject_token(const JsonView& source);
  Token from_metadata_server();
  Token impersonate(const Token& source, const std::string& url, const std::vector<std::string>& delegates,
                    const std::string& scope, int64_t seconds = 3600);

  const CredentialOptions options_;
  Web web_;
  Web direct_;
  bool has_metadata_server_ = false;
  oauth::TokenCache tokens_;
};

}  // namespace pravo::remote::google
