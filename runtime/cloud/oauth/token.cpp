#include "runtime/cloud/oauth/token.h"

#include <algorithm>
#include <cerrno>
#include <chrono>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/cloud/oauth/reason.h"
#include "runtime/support/file_io.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::oauth {

namespace {

constexpr int64_t kRenewalMargin = 300;  // seconds
constexpr int64_t kRenewalPause = 10;    // after a renewal that failed

std::string error_code_of(const JsonView& reply) {
  const JsonView error = reply["error"];
  std::string code = plain_code(error.text());
  if (error.is_object()) code = plain_code(error[error["status"].exists() ? "status" : "code"].text());
  if (const std::optional<int64_t> entra = reply["error_codes"].first().number())
    code += fmt::format(" (AADSTS{})", *entra);
  return code;
}

}  // namespace

int64_t now() { return std::chrono::system_clock::to_time_t(std::chrono::system_clock::now()); }

Status TokenCache::renew() {
  std::expected<Token, Failure> fresh = fetch_();
  const int64_t time = clock_();
  if (!fresh) {
    renew_at_ = std::min(time + kRenewalPause, token_.expires);
    return status_of(fresh);
  }
  token_ = std::move(*fresh);
  token_.expires = std::max(token_.expires, time);
  renew_at_ = token_.expires - std::min(kRenewalMargin, (token_.expires - time + 1) / 2);
  return std::nullopt;
}

std::expected<std::string, Failure> TokenCache::get() {
  const std::lock_guard lock(mutex_);
  if (token_.text.empty() || clock_() >= renew_at_)
    if (Status failure = renew(); failure && (token_.text.empty() || clock_() >= token_.expires))
      return std::unexpected(*failure);
  return token_.text;
}

bool TokenCache::replace(const std::string& text) {
  const std::lock_guard lock(mutex_);
  SharedTokens::reject_shared({text});
  return (token_.text != text || !renew()) && token_.text != text;
}

std::string encode_fields(const Fields& fields) {
  std::string out;
  for (const auto& [name, value] : fields)
    out += fmt::format("{}{}={}", out.empty() ? "" : "&", name, escape_component(value));
  return out;
}

std::string with_query(std::string_view url, const Fields& fields) {
  if (fields.empty()) return std::string(url);
  return fmt::format("{}{}{}", url, url.find('?') == std::string_view::npos ? '?' : '&', encode_fields(fields));
}

std::string plain_code(std::string code) {
  const bool plain = std::ranges::all_of(code, [](char c) { return llvm::isAlpha(c) || c == '_'; });
  if (!plain || code.size() > 64) code.clear();
  return code;
}

std::expected<std::string, Failure> ask(Web& web, const WebRequest& request, std::string_view action) {
  std::expected<WebResponse, Failure> reply = web.send(request);
  if (!reply)
    return std::unexpected(Failure{reply.error().kind, fmt::format("cannot {}: {}", action, reply.error().what)});
  if (reply->ok()) return std::move(reply->body);
  reply->reason = server_reason(request, *reply);
  Failure failure = reply->failure(action, error_code_of(JsonView(reply->body)));
  // It must not pass for the conflict of a write.
  if (failure.kind == Failure::Kind::Conflict) failure.kind = Failure::Kind::Permanent;
  return std::unexpected(failure);
}

std::expected<Token, Failure> ask_for_token(Web& web, const WebRequest& request, std::string_view action) {
  const int64_t asked = now();
  const std::expected<std::string, Failure> body = ask(web, request, action);
  if (!body) return std::unexpected(body.error());
  const JsonView reply(*body);
  Token token{reply["access_token"].text(), reply["expires_on"].number().value_or(asked + kRenewalMargin)};
  if (const std::optional<int64_t> seconds = reply["expires_in"].number())
    token.expires = asked + std::clamp<int64_t>(*seconds, 0, INT32_MAX);
  if (!token.text.empty()) return token;
  return std::unexpected(Failure{Failure::Kind::Permanent, fmt::format("cannot {}: the reply holds no token", action)});
}

std::expected<Token, Failure> post_token_form(Web& web, const std::string& url, const Fields& form,
                                              std::string_view action) {
  return ask_for_token(web, {"POST", url, {{"Content-Type", "application/x-www-form-urlencoded"}}, encode_fields(form)},
                       action);
}

WebOptions without_proxy(WebOptions options) {
  options.http_proxy = options.https_proxy = "";
  options.connect_timeout = std::chrono::seconds(2);
  return options;
}

std::expected<std::string, Failure> read_credential_file(const Environment& environment, std::string_view path,
                                                         std::string_view origin) {
  const std::string full = path.starts_with("~/") ? environment.get("HOME").append(path.substr(1)) : std::string(path);
  auto text = runtime::read_file(environment.resolve(full));
  if (text) return std::move(*text);
  return std::unexpected(Failure{Failure::Kind::Permanent, fmt::format("cannot read the file that {} names: {}", origin,
                                                                       runtime::error_text(text.error().code))});
}

}  // namespace pravo::remote::oauth
