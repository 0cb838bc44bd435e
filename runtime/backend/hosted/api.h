// The JSON:API of HCP Terraform, Terraform Enterprise and compatible servers.
#pragma once

#include <expected>
#include <functional>
#include <mutex>
#include <string>

#include "runtime/net/web.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::hosted {

// Any thread may use it. The first request finds the API and the token.
class Api {
 public:
  // `token` may be empty: it is then found as for a registry.
  Api(std::string host, std::string token, const Environment& environment)
      : host_(std::move(host)),
        token_(std::move(token)),
        environment_(environment),
        web_({.environment = environment, .logs_paths = true}),
        storage_({environment}) {}

  const std::string& host() const { return host_; }
  // A response of any status is a success. It waits out throttling.
  std::expected<WebResponse, Failure> send(const std::string& method, const std::string& path,
                                           std::string_view body = {});
  // The body of a response that is ok; any other is a failure to do `action`.
  std::expected<std::string, Failure> fetch(const std::string& method, const std::string& path, std::string_view action,
                                            std::string_view body = {});
  // Visits the items of all pages. False if the server does not have the list, or hides it.
  std::expected<bool, Failure> list(const std::string& path, std::string_view action,
                                    const std::function<void(const JsonView&)>& visit);
  // These addresses are secrets.
  std::expected<std::string, Failure> download(const std::string& address);
  Status upload(const std::string& address, std::string_view data);

 private:
  Status discover();

  const std::string host_;
  std::string token_;
  const Environment environment_;
  Web web_;
  Web storage_;
  std::mutex mutex_;
  std::string base_;
};

}  // namespace pravo::remote::hosted
