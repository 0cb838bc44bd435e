#include "runtime/backend/http/connection.h"

#include "ir/base/encoding.h"
#include "runtime/net/http.h"
#include "runtime/net/url.h"
#include "runtime/support/digest.h"

namespace pravo::remote::http {

namespace {

WebOptions without_identity(WebOptions options) {
  options.client_certificate.clear();
  options.client_key.clear();
  return options;
}

// The other redirects turn a request into a GET, whose success would pass for that of a write.
bool keeps_request(int status, const std::string& method) {
  return status == 307 || status == 308 || (method == "GET" && status >= 301 && status <= 303);
}

}  // namespace

Connection::Connection(const WebOptions& options, Headers credentials)
    : own_(options), foreign_(without_identity(options)), credentials_(std::move(credentials)) {}

std::expected<WebResponse, Failure> Connection::send(WebRequest request) {
  constexpr int kMostRedirects = 10;
  if (!request.body.empty()) {
    request.headers.emplace_back("Content-Type", "application/json");
    request.headers.emplace_back("Content-MD5", to_base64(runtime::md5(request.body)));
  }
  const std::string first = request.url;
  bool trusted = true;
  for (int redirects = 0; redirects <= kMostRedirects; ++redirects) {
    WebRequest hop = request;
    trusted = trusted && install::is_same_origin(hop.url, first);
    if (trusted) hop.headers.insert(hop.headers.end(), credentials_.begin(), credentials_.end());
    std::expected<WebResponse, Failure> response = (trusted ? own_ : foreign_).send(hop);
    if (!response) return response;
    const std::string location = response->header("location");
    if (location.empty() || !keeps_request(response->status, request.method)) return response;
    request.url = install::escape_url(install::resolve_url(hop.url, location));
    if (install::url_scheme(hop.url) == "https" && install::url_scheme(request.url) != "https")
      return std::unexpected(
          Failure{Failure::Kind::Permanent, "the server redirects from HTTPS to an address without TLS"});
  }
  return std::unexpected(Failure{Failure::Kind::Permanent, "the server redirects too often"});
}

}  // namespace pravo::remote::http
