// Signed requests to AWS, with the credentials, region and endpoints that the settings and the environment name.
#pragma once

#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/net/retry.h"
#include "runtime/net/web.h"
#include "runtime/support/settings.h"

namespace pravo::remote::aws {

enum class Service : uint8_t { S3, DynamoDb, Kms, Sts, Sso, SsoOidc };

struct Request {
  Service service = Service::S3;
  std::string method{};
  std::string bucket{};                          // of S3: it becomes a part of the host name or of the path
  std::string path = "/";                        // not escaped
  std::map<std::string, std::string> query{};    // not escaped
  std::map<std::string, std::string> headers{};  // names in lower case
  std::string_view body{};
};

// Any thread may use it. Credentials are fetched on first use and renewed before they expire.
class Session {
 public:
  virtual ~Session() = default;
  virtual const std::string& region() const = 0;
  // False for another store with the API of S3.
  virtual bool is_amazon_s3() const { return true; }
  // As `max_retries` says.
  virtual RetryPolicy retry_policy() const = 0;

  // One attempt. A response of any status is a success.
  virtual std::expected<WebResponse, Failure> send(const Request& request) = 0;
  // Classifies a response that is not ok, and quotes its code and message without any credential.
  virtual Failure failure(const WebResponse& response, std::string_view action) const = 0;
  // One attempt at an operation of a JSON API, such as `TrentService.Decrypt` of KMS. Returns the body of the answer.
  // A failed condition of DynamoDB is a Conflict.
  virtual std::expected<std::string, Failure> call(Service service, std::string_view target, std::string_view body) = 0;
};

// Checks the settings and reads the shared configuration files. It makes no request and runs no program.
std::expected<std::shared_ptr<Session>, Failure> open_session(const Settings& settings);

// The same for the S3-compatible store at `url`, which a module's source names, and so perhaps a stranger. Unless the
// store is_trusted_store(), or the settings hold the keys, no session token is sent to it. An empty `url` is AWS.
std::expected<std::shared_ptr<Session>, Failure> open_store_session(const Settings& settings, const std::string& url);

}  // namespace pravo::remote::aws
