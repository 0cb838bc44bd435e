#include "runtime/backend/http/backend.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "runtime/backend/http/client.h"
#include "runtime/net/http.h"
#include "runtime/net/url.h"
#include "runtime/support/digest.h"

namespace pravo::remote::http {

namespace {

class HttpBackend final : public Backend {
 public:
  HttpBackend(const WebOptions& options, Headers credentials, Endpoints endpoints, const RetryPolicy& retries)
      : connection_(options, std::move(credentials)), endpoints_(std::move(endpoints)), retries_(retries) {}

  std::string only_workspace() const override { return "default"; }
  std::expected<std::vector<std::string>, Failure> workspaces() override { return std::vector<std::string>(); }
  std::unique_ptr<Client> open(const std::string& /*workspace*/) override {
    return make_client(connection_, endpoints_);
  }
  RetryPolicy retry_policy() const override { return retries_; }

 private:
  Connection connection_;
  const Endpoints endpoints_;
  const RetryPolicy retries_;
};

// Reads each setting or its TF_HTTP_ variable, and keeps the first fault.
class SettingsReader {
 public:
  explicit SettingsReader(const Settings& settings) : settings_(settings) {}

  const Status& failure() const { return failure_; }

  void refuse(std::string_view name, std::string_view why) {
    if (!failure_) failure_ = Failure{Failure::Kind::Permanent, fmt::format("`{}` {}", name, why), std::string(name)};
  }

  std::string text(std::string_view name) const { return settings_.text(name, {variable(name)}); }

  Endpoint endpoint(std::string_view address, std::string_view method, std::string_view usual_method) {
    const std::string url = text(address);
    Endpoint out{text(method), install::escape_url(url.substr(0, url.find('#')))};
    if (out.method.empty()) out.method = usual_method;
    if (!std::ranges::all_of(out.method, [](char c) { return llvm::isAlpha(c) || c == '-'; }))
      refuse(method, "is not an HTTP method");
    const std::string scheme = install::url_scheme(url);
    if (!url.empty() && ((scheme != "http" && scheme != "https") || !is_host(install::url_host(url))))
      refuse(address, "must be an HTTP or HTTPS URL; percent-encode special characters of a password");
    return out;
  }

  WebOptions web_options() {
    WebOptions options{settings_.environment(), !settings_.flag("skip_cert_verification"),
                       text("client_ca_certificate_pem"), text("client_certificate_pem"),
                       text("client_private_key_pem")};
    if (options.client_key.empty() && !options.client_certificate.empty())
      refuse("client_certificate_pem", "needs `client_private_key_pem`");
    if (options.client_certificate.empty() && !options.client_key.empty())
      refuse("client_private_key_pem", "needs `client_certificate_pem`");
    return options;
  }

  Headers credentials() {
    Headers out;
    const std::string user = text("username");
    if (!user.empty()) out.emplace_back("Authorization", "Basic " + to_base64(user + ":" + text("password")));
    for (const auto& [name, value] : settings_.text_map("headers")) {
      const std::string lower = llvm::StringRef(name).lower();
      if (name.empty() || !std::ranges::all_of(name, [](char c) { return llvm::isAlnum(c) || c == '-' || c == '_'; }) ||
          !std::ranges::all_of(value, llvm::isPrint))
        refuse("headers", "has a name or a value with an invalid character");
      else if (lower == "content-type" || lower == "content-md5" || lower == "content-length")
        refuse("headers", fmt::format("cannot set `{}`", name));
      else if (lower == "authorization" && !user.empty())
        refuse("headers", "cannot set `Authorization` together with `username`");
      out.emplace_back(name, value);
    }
    return out;
  }

  // If one of the settings is given, the others have Terraform's defaults.
  RetryPolicy retries() {
    const auto repeats = count("retry_max"), shortest = count("retry_wait_min"), longest = count("retry_wait_max");
    if (!repeats && !shortest && !longest) return {};
    return {static_cast<unsigned>(repeats.value_or(2)) + 1, std::chrono::seconds(shortest.value_or(1)),
            std::chrono::seconds(longest.value_or(30)), true};
  }

 private:
  static std::string variable(llvm::StringRef name) { return "TF_HTTP_" + name.upper(); }

  // With a `/` in its password, a URL has the login where the host belongs, and messages would show it.
  static bool is_host(llvm::StringRef host) {
    const llvm::StringRef port = host.substr(host.rfind(']') + 1).split(':').second;
    return !host.empty() && std::ranges::all_of(port, llvm::isDigit);
  }

  std::optional<int64_t> count(std::string_view name) {
    constexpr int64_t kLargest = 1'000'000;
    if (!settings_.has(name) && text(name).empty()) return std::nullopt;
    const int64_t number = settings_.number(name, {variable(name)}).value_or(-1);
    if (number < 0) refuse(name, "must be a whole number that is not negative");
    return std::clamp<int64_t>(number, 0, kLargest);
  }

  const Settings& settings_;
  Status failure_;
};

}  // namespace

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings) {
  SettingsReader reader(settings);
  Endpoints endpoints{reader.endpoint("address", "update_method", "POST"),
                      reader.endpoint("lock_address", "lock_method", "LOCK"),
                      reader.endpoint("unlock_address", "unlock_method", "UNLOCK")};
  if (endpoints.update.url.empty()) reader.refuse("address", "is required; set it or TF_HTTP_ADDRESS");
  std::shared_ptr<Backend> backend =
      std::make_shared<HttpBackend>(reader.web_options(), reader.credentials(), std::move(endpoints), reader.retries());
  if (const Status& failure = reader.failure()) return std::unexpected(*failure);
  return backend;
}

}  // namespace pravo::remote::http
