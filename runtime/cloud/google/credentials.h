// Access tokens for Google Cloud, from the credentials that a user has (docs/reference/backends/gcs.md).
#pragma once

#include <expected>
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
  // With a token, which is renewed once if the server refuses it. An error has its `reason`.
  std::expected<WebResponse, Failure> send(Web& web, WebRequest request);

 private:
  using Token = std::expected<oauth::Token, Failure>;
  struct Document {
    std::string origin;
    std::optional<std::string> json{};
  };

  Token fetch();
  Token own_token(const std::string& scope);
  std::expected<Document, Failure> find_document() const;
  Token cached(const std::string& identity, llvm::function_ref<Token()> make) const;
  std::string identity_of(const JsonView& json) const;
  Token sign_in(const JsonView& json, const std::string& scope);
  Token from_json(const JsonView& json, const std::string& scope);
  Token from_service_account(const JsonView& json, const std::string& scope);
  Token from_external_account(const JsonView& json, const std::string& scope);
  Token exchange(const JsonView& json, const std::string& scope);
  Token from_metadata_server();
  Token impersonate(const Token& source, const std::string& url, const std::vector<std::string>& delegates,
                    const std::string& scope, int64_t seconds = 3600);

  const CredentialOptions options_;
  Web web_;
  Web direct_;
  bool has_metadata_server_ = false;
  std::once_flag found_quota_project_;
  std::string quota_project_;
  oauth::TokenCache tokens_;
};

}  // namespace pravo::remote::google
