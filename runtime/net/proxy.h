// Chooses the proxy of a request as Go does, so that a setting means the same to pravoc and to the providers.
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "runtime/net/web.h"

namespace pravo::remote {

struct Proxy {
  std::string url{};    // for libcurl: with a scheme and a port, and without a login; empty: the connection is direct
  std::string login{};  // NAME:PASSWORD, percent-encoded
  std::string label{};  // for messages: "the proxy `host:port` of HTTPS_PROXY"
};

std::expected<Proxy, Failure> choose_proxy(const WebOptions& options, const std::string& url);
// Whether a list in the syntax of NO_PROXY covers a URL.
bool bypasses_proxy(std::string_view list, const std::string& url);

}  // namespace pravo::remote
