// Downloads on top of remote::Web, which chooses proxies and certificate authorities. Redirects are followed, and
// transient errors are retried.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "runtime/net/url.h"  // providers get resolve_url() and url_host() through this header

namespace pravo::install {

struct HttpRequest {
  std::string url;
  std::string token;       // sent as bearer to the host of `url` only, never to where it redirects
  std::string body_file;   // where the body goes; empty: into the answer
  bool use_netrc = false;  // take each host's login from NETRC or ~/.netrc
  bool only_https = true;  // also of redirects
  std::function<void(uint64_t received, uint64_t total)> progress;  // total 0: not known; on the thread of get()
  bool certificates_only = false;                                   // connects, and asks for nothing
  bool verify = true;                                               // the server's certificates
  std::optional<std::string> proxy;                                 // nothing: as the environment says; empty: none
  std::string proxy_login;                                          // NAME:PASSWORD
  std::string login_problem;          // why credentials may be missing; told if the server refuses the request
  std::optional<unsigned> retries{};  // nothing: as the environment says
};

struct HttpAnswer {
  int status = 0;     // of the last redirect; 0: there was none
  std::string fault;  // why there was no answer, or not all of it: "the connection was refused"
  std::string body;   // at most 64 MiB
  std::string url;    // after redirects
  std::map<std::string, std::string> headers;  // of the last redirect, names in lower case
  std::vector<std::string> certificates;       // with `certificates_only`: the server's chain in PEM, its own first
  std::string login_problem;                   // of the request, or of the netrc file

  bool ok() const { return fault.empty() && status >= 200 && status < 300; }
  // What went wrong, for people: the fault, or what the status means.
  std::string why() const;
};

class Http {
 public:
  virtual ~Http() = default;
  // For any thread.
  virtual HttpAnswer get(const HttpRequest& request) = 0;
};

// `stop`: when it is not 0, what runs ends with a fault. `notice` announces a long wait, on any thread.
std::unique_ptr<Http> make_http(const std::atomic<int>* stop, Environment environment = {},
                                std::function<void(std::string_view)> notice = {});

}  // namespace pravo::install
