// Requests to a state server, with its credentials and through its redirects.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/net/web.h"

namespace pravo::remote::http {

using Headers = std::vector<std::pair<std::string, std::string>>;

// Any thread may use it.
class Connection {
 public:
  // `credentials` are headers. Like the client certificate, they go only to the origin that a request names.
  Connection(const WebOptions& options, Headers credentials);

  std::expected<WebResponse, Failure> send(WebRequest request);

 private:
  Web own_;
  Web foreign_;
  const Headers credentials_;
};

}  // namespace pravo::remote::http
