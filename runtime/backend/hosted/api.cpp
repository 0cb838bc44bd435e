#include "runtime/backend/hosted/api.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "runtime/cloud/oauth/reason.h"
#include "runtime/cloud/oauth/token.h"
#include "runtime/install/services.h"
#include "runtime/net/url.h"

namespace pravo::remote::hosted {

namespace {

std::string token_variable(std::string_view host) {
  std::string out = "TF_TOKEN_";
  for (const char c : host) out += c == '.' ? "_" : c == '-' ? "__" : std::string(1, c);
  return out;
}

std::string first_error(const WebRequest& request, const WebResponse& response) {
  const JsonView error = JsonView(response.body)["errors"].first();
  return oauth::quotable_reason(
      (!error.is_object() ? error : error[error["detail"].exists() ? "detail" : "title"]).text(), request);
}

Status require_tls(const std::string& base, const std::string& url) {
  if (install::url_scheme(url) == "https" || install::url_scheme(base) != "https") return std::nullopt;
  return Failure{Failure::Kind::Permanent, "the server named an address for the state that does not use HTTPS"};
}

}  // namespace

Status Api::discover() {
  const std::lock_guard lock(mutex_);
  if (!base_.empty()) return std::nullopt;
  const std::unique_ptr<install::Http> http = install::make_http(nullptr, environment_);
  std::string problem;
  for (const Dialect dialect : {Dialect::NotChosen, Dialect::OpenTofu}) {
    SourceManager sources;
    Diagnostics ignored;  // `init` reports them
    const install::Settings settings = install::read_settings(sources, ignored, environment_, dialect);
    install::Services services(settings, *http);
    install::HttpRequest login;
    if (token_.empty()) services.authorize(login, host_);
    if (problem.empty()) problem = login.login_problem;
    if (token_.empty() && login.token.empty()) continue;
    log_credentials("hosted state", !token_.empty()                            ? "`token`"
                                    : environment_.find(token_variable(host_)) ? token_variable(host_)
                                                                               : "the CLI configuration");
    if (token_.empty()) token_ = login.token;
    const auto base =
        services.find(host_, "tfe.v2.1").or_else([&](const auto&) { return services.find(host_, "tfe.v2"); });
    if (!base) return Failure{Failure::Kind::Permanent, "cannot find the API for states: " + base.error()};
    base_ = *base;
    return std::nullopt;
  }
  if (problem.empty())
    problem = fmt::format("{}run `terraform login {}`",
                          host_.find(':') == std::string::npos ? "set " + token_variable(host_) + ", or " : "", host_);
  return Failure{Failure::Kind::Denied, fmt::format("there is no token for `{}`: {}", host_, problem)};
}

std::expected<WebResponse, Failure> Api::send(const std::string& method, const std::string& path,
                                              std::string_view body) {
  constexpr int kMostThrottled = 10;
  if (Status failure = discover()) return std::unexpected(*failure);
  const WebRequest request{method,
                           base_ + path,
                           {{"Authorization", "Bearer " + token_}, {"Content-Type", "application/vnd.api+json"}},
                           body};
  for (int throttled = 0;; ++throttled) {
    std::expected<WebResponse, Failure> reply = web_.send(request);
    if (!reply) return reply;
    if (reply->status != 429 || throttled == kMostThrottled) {
      if (reply->status >= 400) reply->reason = first_error(request, *reply);
      return reply;
    }
    const double seconds = std::strtod(reply->header("x-ratelimit-reset").c_str(), nullptr);
    std::this_thread::sleep_for(std::chrono::duration<double>(seconds > 0.1 ? std::min(seconds, 2.0) : 0.1));
  }
}

std::expected<std::string, Failure> Api::fetch(const std::string& method, const std::string& path,
                                               std::string_view action, std::string_view body) {
  std::expected<WebResponse, Failure> reply = send(method, path, body);
  if (!reply) return std::unexpected(reply.error());
  if (reply->ok()) return std::move(reply->body);
  return std::unexpected(reply->failure(action, reply->status == 404 ? "the token may lack the permission" : ""));
}

std::expected<bool, Failure> Api::list(const std::string& path, std::string_view action,
                                       const std::function<void(const JsonView&)>& visit) {
  for (int64_t page = 1;;) {
    const std::expected<WebResponse, Failure> reply =
        send("GET", oauth::with_query(path, {{"page%5Bnumber%5D", std::to_string(page)}, {"page%5Bsize%5D", "100"}}));
    if (!reply) return std::unexpected(reply.error());
    if (reply->status == 404 && page == 1) return false;
    if (!reply->ok()) return std::unexpected(reply->failure(action));
    const JsonView document(reply->body);
    if (!document["data"].exists())
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("cannot {}: the reply is malformed", action)});
    for (const JsonView& item : document["data"].elements()) visit(item);
    const int64_t next = document["meta"]["pagination"]["next-page"].number().value_or(0);
    if (next <= page) return true;
    page = next;
  }
}

std::expected<std::string, Failure> Api::download(const std::string& address) {
  constexpr int kMostRedirects = 10;
  WebRequest request{"GET", install::resolve_url(base_, address), {{"Authorization", "Bearer " + token_}}};
  for (int redirects = 0;; ++redirects) {
    if (Status failure = require_tls(base_, request.url)) return std::unexpected(*failure);
    std::expected<WebResponse, Failure> reply = storage_.send(request);
    if (!reply) return std::unexpected(reply.error());
    if (reply->status == 200) return std::move(reply->body);
    const std::string location = reply->header("location");
    if (location.empty() || redirects == kMostRedirects) return std::unexpected(reply->failure("download the state"));
    const std::string next = install::resolve_url(request.url, location);
    if (!install::is_same_origin(next, request.url)) request.headers.clear();
    request.url = next;
  }
}

Status Api::upload(const std::string& address, std::string_view data) {
  const WebRequest request{
      "PUT", install::resolve_url(base_, address), {{"Content-Type", "application/octet-stream"}}, data};
  if (Status failure = require_tls(base_, request.url)) return failure;
  const std::expected<WebResponse, Failure> reply = storage_.send(request);
  return !reply || reply->ok() ? status_of(reply) : reply->failure("upload the state");
}

}  // namespace pravo::remote::hosted
