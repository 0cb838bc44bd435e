// Sends requests with given credentials, and words their failures. The session and the sources of credentials share it.
#pragma once

#include <atomic>
#include <expected>
#include <mutex>
#include <string>
#include <string_view>

#include "runtime/cloud/aws/credentials.h"
#include "runtime/cloud/aws/endpoints.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::remote::aws {

class Transport {
 public:
  Transport(Endpoints endpoints, WebOptions options) : endpoints_(std::move(endpoints)), web_(std::move(options)) {}

  // Unsigned if `credentials` is null. A response of any status is a success.
  std::expected<WebResponse, Failure> send(const Request& request, std::string_view region,
                                           const Credentials* credentials);
  // The body of a response that is ok; any other is a failure to do `action`.
  std::expected<std::string, Failure> fetch(const Request& request, std::string_view region,
                                            const Credentials* credentials, std::string_view action);

  Failure failure(const WebResponse& response, std::string_view action) const;
  std::string url_of(Service service, std::string_view region) const { return endpoints_.of(service, region).url(); }
  // Keeps a text out of all later failures, should a server echo it.
  void conceal(const std::string& secret);

 private:
  std::expected<WebResponse, Failure> send_once(const Request& request, std::string_view region,
                                                const Credentials* credentials, int64_t time);
  std::string quotable(std::string text) const;

  const Endpoints endpoints_;
  Web web_;
  std::atomic<int64_t> clock_offset_{0};  // seconds by which the servers are ahead
  mutable std::mutex mutex_;
  runtime::SecretFilter secrets_{runtime::kCredentials};
};

}  // namespace pravo::remote::aws
