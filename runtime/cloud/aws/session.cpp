#include "runtime/cloud/aws/session.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/cloud/aws/chain.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::aws {

namespace {

struct SessionOptions {
  std::string region;
  std::string sts_region;
  RetryPolicy retries;
  Endpoints endpoints;
  WebOptions web;
  bool may_send_token = true;
};

class SigningSession final : public Session {
 public:
  SigningSession(const Settings& settings, SessionOptions options)
      : region_(std::move(options.region)),
        retries_(options.retries),
        may_send_token_(options.may_send_token),
        transport_(std::move(options.endpoints), std::move(options.web)),
        chain_(settings, {transport_, std::move(options.sts_region)}) {
    transport_.conceal(settings.text("sse_customer_key", {"AWS_SSE_CUSTOMER_KEY"}));
  }

  const std::string& region() const override { return region_; }
  bool is_amazon_s3() const override { return transport_.url_of(Service::S3, region_).ends_with(".amazonaws.com"); }
  RetryPolicy retry_policy() const override { return retries_; }

  std::expected<WebResponse, Failure> send(const Request& request) override {
    const std::expected<Credentials, Failure> used = credentials();
    if (!used) return std::unexpected(used.error());
    std::expected<WebResponse, Failure> response = transport_.send(request, region_, &*used);
    if (!response || (response->status != 400 && response->status != 403) ||
        !means_expired(parse_error(*response).code))
      return response;
    // The request was refused, so it is safe to repeat.
    KeyCache::reject_shared(*used);
    credentials_.reject(*used);
    const std::expected<Credentials, Failure> renewed = credentials();
    if (!renewed) return std::unexpected(renewed.error());
    if (*renewed == *used) return response;
    return transport_.send(request, region_, &*renewed);
  }

  Failure failure(const WebResponse& response, std::string_view action) const override {
    const std::string actual = parse_error(response).region;
    if (actual.empty() || actual == region_ || response.status > 400) return transport_.failure(response, action);
    return permanent(
        fmt::format("cannot {}: the bucket is in the region `{}`, but `region` is `{}`", action, actual, region_),
        "region");
  }

  std::expected<std::string, Failure> call(Service service, std::string_view target, std::string_view body) override {
    const char* type = service == Service::DynamoDb ? "application/x-amz-json-1.0" : "application/x-amz-json-1.1";
    std::expected<WebResponse, Failure> response =
        send({.service = service,
              .method = "POST",
              .headers = {{"content-type", type}, {"x-amz-target", std::string(target)}},
              .body = body});
    if (!response) return std::unexpected(response.error());
    const std::string action = fmt::format("call {}:{}", signing_name(service), target.substr(target.find('.') + 1));
    if (!response->ok()) return std::unexpected(transport_.failure(*response, action));
    if (!JsonView(response->body).is_object())
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("cannot {}: the answer is not a JSON object", action)});
    return std::move(response->body);
  }

 private:
  std::expected<Credentials, Failure> credentials() {
    return credentials_.get([this] { return fetch_credentials(); });
  }

  // A signature discloses no secret key and is valid only for its host, but a token travels as it is.
  std::expected<Credentials, Failure> fetch_credentials() {
    std::expected<Credentials, Failure> keys = chain_.fetch();
    if (!keys || may_send_token_ || keys->token.empty()) return keys;
    return std::unexpected(permanent(
        "temporary AWS credentials are not sent to another store; if they are meant for it, set AWS_ENDPOINT_URL_S3 to "
        "its URL, or else name its profile with `?aws_profile=`"));
  }

  const std::string region_;
  const RetryPolicy retries_;
  const bool may_send_token_;
  Transport transport_;
  CredentialChain chain_;
  KeyCache credentials_;
};

// By its form, such as `eu-west-1`, since a list would not know next year's regions.
Status check_region(const Settings& settings, const std::string& region, const std::string& argument) {
  if (!is_word(region, "-_")) return permanent(fmt::format("`{}` is not the name of a region", argument), argument);
  const size_t number = region.find_first_not_of("abcdefghijklmnopqrstuvwxyz-");
  const bool is_usual = std::ranges::count(region, '-') >= 2 && number == region.rfind('-') + 1 &&
                        region.find_first_not_of("0123456789", number) == std::string::npos;
  if (is_usual || settings.flag("skip_region_validation")) return std::nullopt;
  return permanent(fmt::format("`{}` is not an AWS region; for another store, set `skip_region_validation`", region),
                   argument);
}

std::expected<RetryPolicy, Failure> configured_retries(const Settings& settings) {
  constexpr int64_t kMostRetries = 1000;
  if (const std::string mode = settings.text("retry_mode"); !mode.empty() && mode != "standard" && mode != "adaptive")
    return std::unexpected(permanent("`retry_mode` must be `standard` or `adaptive`", "retry_mode"));
  RetryPolicy policy;
  if (!settings.has("max_retries")) return policy;
  const int64_t retries = settings.number("max_retries").value_or(-1);
  if (retries < 0)
    return std::unexpected(permanent("`max_retries` must be a whole number that is not negative", "max_retries"));
  policy.attempts = static_cast<unsigned>(std::min(retries, kMostRetries)) + 1;
  policy.is_strict = true;
  return policy;
}

std::expected<WebOptions, Failure> configured_web(const Settings& settings, const Section& profile) {
  WebOptions web{settings.environment()};
  web.logs_paths = true;
  web.verify = !settings.flag("insecure");
  if (settings.has("http_proxy")) web.http_proxy = settings.text("http_proxy");
  if (settings.has("https_proxy")) web.https_proxy = settings.text("https_proxy");
  if (!settings.text("no_proxy").empty()) web.no_proxy = settings.text("no_proxy");
  std::string bundle = settings.text("custom_ca_bundle", {"AWS_CA_BUNDLE"});
  if (bundle.empty()) bundle = profile.get("ca_bundle");
  if (bundle.empty()) return web;
  std::expected<std::string, Failure> pem = read_named_file(bundle, "the CA bundle", settings.environment());
  if (!pem) return std::unexpected(permanent(pem.error().what, "custom_ca_bundle"));
  if (pem->find("-----BEGIN ") == std::string::npos)
    return std::unexpected(permanent("the CA bundle holds no certificate in PEM", "custom_ca_bundle"));
  web.authorities = std::move(*pem);
  return web;
}

}  // namespace

std::expected<std::shared_ptr<Session>, Failure> open_session(const Settings& settings) {
  return open_store_session(settings, "");
}

std::expected<std::shared_ptr<Session>, Failure> open_store_session(const Settings& settings, const std::string& url) {
  if (Status failure = CredentialChain::check(settings)) return std::unexpected(*failure);
  const std::expected<Profiles, Failure> profiles = Profiles::load(settings);
  if (!profiles) return std::unexpected(profiles.error());
  const std::string name = selected_profile(settings);
  const Section* found = profiles->find("profile", name.empty() ? "default" : name);
  const Section profile = found == nullptr ? Section() : *found;

  std::string region = settings.text("region", {"AWS_REGION", "AWS_DEFAULT_REGION"});
  if (region.empty()) region = profile.get("region");
  if (region.empty())
    return std::unexpected(permanent("`region` is required, unless AWS_REGION or the profile gives one", "region"));
  std::string sts_region = settings.text("sts_region");
  if (sts_region.empty()) sts_region = region;
  std::expected<RetryPolicy, Failure> retries = configured_retries(settings);
  std::expected<Endpoints, Failure> endpoints = Endpoints::configure(settings, *profiles, profile);
  std::expected<WebOptions, Failure> web = configured_web(settings, profile);
  for (const Status& failure :
       {check_region(settings, region, "region"), check_region(settings, sts_region, "sts_region"), status_of(retries),
        status_of(endpoints), status_of(web)})
    if (failure) return std::unexpected(*failure);
  bool may_send_token = true;
  if (!url.empty()) {
    std::optional<Address> store = parse_address(url);
    if (!store) return std::unexpected(permanent("the store's address must be an HTTP URL without user info"));
    may_send_token = settings.has("access_key") || endpoints->is_trusted_store(*store);
    endpoints->use_store(std::move(*store));
  }
  return std::shared_ptr<Session>(std::make_shared<SigningSession>(
      settings, SessionOptions{std::move(region), std::move(sts_region), *retries, std::move(*endpoints),
                               std::move(*web), may_send_token}));
}

}  // namespace pravo::remote::aws
