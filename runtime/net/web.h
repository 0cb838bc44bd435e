// The HTTP client. It makes one attempt, follows no redirect, and keeps its connections open.
#pragma once

#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/base/environment.h"
#include "runtime/support/outcome.h"

namespace pravo::remote {

struct WebOptions {
  Environment environment;  // for HTTP_PROXY, HTTPS_PROXY, NO_PROXY, SSL_CERT_FILE and SSL_CERT_DIR
  bool verify = true;
  // In PEM. Empty: the system's authorities, and no client certificate.
  std::string authorities{};
  std::string client_certificate{};
  std::string client_key{};
  // Nothing: as the environment says, but none for loopback. Empty: none.
  std::optional<std::string> http_proxy{};
  std::optional<std::string> https_proxy{};
  std::optional<std::string> no_proxy{};
  std::string proxy_login{};   // NAME:PASSWORD
  bool use_all_proxy = false;  // ALL_PROXY is the default of HTTP_PROXY and HTTPS_PROXY
  std::chrono::milliseconds connect_timeout = std::chrono::seconds(10);
  std::chrono::seconds stall_timeout = std::chrono::seconds(30);  // without a byte in either direction
  bool logs_paths = false;                                        // no path holds a credential
};

struct WebRequest {
  std::string method;
  std::string url;  // sent as it is, so the caller escapes it
  std::vector<std::pair<std::string, std::string>> headers{};
  std::string_view body{};
};

struct WebResponse {
  int status = 0;
  std::map<std::string, std::string> headers;  // names in lower case
  std::string body;                            // complete
  std::string reason{};  // of an error, if the client of the service has found one that it can quote

  bool ok() const { return status >= 200 && status < 300; }
  // Empty if it is absent.
  std::string header(const std::string& name) const;
  // Classified by the status alone: "cannot read `x`: the server returned status 500 (detail)".
  Failure failure(std::string_view action, std::string_view detail = {}) const;
};

// The callbacks run on the caller's thread, and abort the transfer by returning false.
struct TransferOptions {
  std::function<bool(std::string_view part)> on_body;
  std::function<bool(uint64_t received, uint64_t total)> on_progress{};  // total 0: not known
  bool only_https = false;
  bool normalize_path = false;  // off for APIs, since an object's key may hold `..`
  bool decompress = false;
  bool certificates_only = false;  // connects, and sends no request
};

struct Transfer {
  enum class Cause : uint8_t {
    NotSent,     // the request is invalid, or libcurl is not available
    Setup,       // the host name or the TLS handshake
    Connection,  // it was refused, timed out or broke
    Other,
  };

  WebResponse response{};                   // without the body
  std::string error{};                      // empty: the response is complete
  Cause cause = Cause::NotSent;             // of the error
  std::string url{};                        // as it was sent
  std::string redirect{};                   // absolute
  std::vector<std::string> certificates{};  // with `certificates_only`: the server's chain in PEM, its own first
};

// Any thread may use it.
class Web {
 public:
  explicit Web(WebOptions options) : options_(std::move(options)) {}
  ~Web();
  Web(const Web&) = delete;
  Web& operator=(const Web&) = delete;

  // A response of any status is a success. A failure names the host, but no other part of the request.
  std::expected<WebResponse, Failure> send(const WebRequest& request);
  // The same, but streams the body.
  Transfer transfer(const WebRequest& request, const TransferOptions& how);

 private:
  void* take_handle();

  const WebOptions options_;
  std::once_flag read_authorities_;
  std::string authorities_;  // the valid ones of the options
  std::mutex mutex_;
  std::vector<void*> idle_;  // libcurl's handles, each with its connections
};

// Percent-encodes all but letters, digits, `-._~` and the characters of `keep`.
std::string escape_component(std::string_view text, std::string_view keep = {});

}  // namespace pravo::remote
