#include "runtime/cloud/aws/transport.h"

#include <cstdlib>
#include <ctime>

#include <fmt/format.h>

#include "runtime/cloud/aws/replies.h"
#include "runtime/cloud/aws/sigv4.h"
#include "runtime/support/visible.h"

namespace pravo::remote::aws {

namespace {

std::optional<int64_t> server_time(const WebResponse& response) {
  std::tm parts{};
  if (::strptime(response.header("date").c_str(), "%a, %d %b %Y %H:%M:%S GMT", &parts) == nullptr) return std::nullopt;
  return ::timegm(&parts);
}

}  // namespace

std::expected<WebResponse, Failure> Transport::send_once(const Request& request, std::string_view region,
                                                         const Credentials* credentials, int64_t time) {
  Address address = endpoints_.of(request.service, region, request.bucket);
  const bool is_bucket_path = request.path == "/" && !request.bucket.empty() && !address.path.empty();
  if (!is_bucket_path) address.path += escape_component(request.path, "/");
  const std::string query = encode_query(request.query);
  Fields headers = request.headers;
  headers["host"] = address.host;
  if (credentials != nullptr)
    sign({signing_name(request.service), region, request.method, address.path, query, request.body, time}, *credentials,
         headers);
  return web_.send({request.method,
                    query.empty() ? address.url() : fmt::format("{}?{}", address.url(), query),
                    {headers.begin(), headers.end()},
                    request.body});
}

std::expected<WebResponse, Failure> Transport::send(const Request& request, std::string_view region,
                                                    const Credentials* credentials) {
  if (credentials != nullptr)
    for (const std::string* secret : {&credentials->access_key, &credentials->secret_key, &credentials->token})
      conceal(*secret);
  const int64_t offset = clock_offset_;
  std::expected<WebResponse, Failure> response = send_once(request, region, credentials, seconds_now() + offset);
  if (!response || credentials == nullptr || (response->status != 400 && response->status != 403)) return response;
  // A signature is refused if this machine's clock is some minutes off.
  constexpr int64_t kTolerance = 240;
  const std::optional<int64_t> time = server_time(*response);
  if (!time || std::abs(*time - seconds_now() - offset) < kTolerance) return response;
  clock_offset_ = *time - seconds_now();
  return send_once(request, region, credentials, *time);
}

std::expected<std::string, Failure> Transport::fetch(const Request& request, std::string_view region,
                                                     const Credentials* credentials, std::string_view action) {
  std::expected<WebResponse, Failure> response = send(request, region, credentials);
  if (!response)
    return std::unexpected(Failure{response.error().kind, fmt::format("cannot {}: {}", action, response.error().what)});
  if (!response->ok()) return std::unexpected(failure(*response, action));
  return std::move(response->body);
}

void Transport::conceal(const std::string& secret) {
  const Str text(secret);
  const std::lock_guard lock(mutex_);
  secrets_.add({&text, 1});
}

// Empty if the text seems to echo a request.
std::string Transport::quotable(std::string text) const {
  constexpr size_t kLongest = 600;
  text = text.substr(0, text.find('\n'));
  if (text.size() > kLongest || text.find('{') != std::string::npos || text.find("Signature=") != std::string::npos)
    return {};
  const std::lock_guard lock(mutex_);
  secrets_.hide(text, "***");
  return runtime::visible_line(text);
}

Failure Transport::failure(const WebResponse& response, std::string_view action) const {
  const ServiceError error = parse_error(response);
  std::string detail = quotable(error.code);
  // The message of a server's own fault is of no use, and a body that is not AWS's is never quoted.
  if (const std::string message = quotable(error.message); !detail.empty() && !message.empty() && response.status < 500)
    detail += fmt::format(" ({})", message);
  Failure out = response.failure(action, detail);
  out.kind = failure_kind(response.status, error.code);
  return out;
}

}  // namespace pravo::remote::aws
