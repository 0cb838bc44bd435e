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

  Outcome<WebResponse> send(const Request& request) override {
    const Outcome<Credentials> used = credentials();
    if (used.failure) return *used.failure;
    Outcome<WebResponse> response = transport_.send(request, region_, &used.value);
    if (response.failure || (response.value.status != 400 && response.value.status != 403) ||
        !means_expired(parse_error(response.value).code))
      return response;
    // The request was refused, so it is safe to repeat.
    KeyCache::reject_shared(used.value);
    credentials_.reject(used.value);
    const Outcome<Credentials> renewed = credentials();
    if (renewed.failure) return *renewed.failure;
    if (renewed.value == used.value) return response;
    return transport_.send(request, region_, &renewed.value);
  }

  Failure failure(const WebResponse& response, std::string_view action) const override {
    const std::string actual = parse_error(response).region;
    if (actual.empty() || actual == region_ || response.status > 400) return transport_.failure(response, action);
    return permanent(
        fmt::format("cannot {}: the bucket is in the region `{}`, but `region` is `{}`", action, actual, region_),
        "region");
  }

  Outcome<std::string> call(Service service, std::string_view target, std::string_view body) override {
    const char* type = service == Service::DynamoDb ? "application/x-amz-json-1.0" : "application/x-amz-json-1.1";
    Outcome<WebResponse> response = send({.service = service,
                                          .method = "POST",
                                          .headers = {{"content-type", type}, {"x-amz-target", std::string(target)}},
                                          .body = body});
    if (response.failure) return *response.failure;
    const std::string action = fmt::format("call {}:{}", signing_name(service), target.substr(target.find('.') + 1));
    if (!response.value.ok()) return transport_.failure(response.value, action);
    if (!JsonView(response.value.body).is_object())
      return Failure{Failure::Kind::Transient, fmt::format("cannot {}: the answer is not a JSON object", action)};
    return std::move(response.value.body);
  }

 private:
  Outcome<Credentials> credentials() {
    return credentials_.get([this] { return fetch_credentials(); });
  }

  // A signature discloses no secret key and is valid only for its host, but a token travels as it is.
  Outcome<Credentials> fetch_credentials() {
    Outcome<Credentials> keys = chain_.fetch();
    if (may_send_token_ || keys.value.token.empty()) return keys;
    return permanent(
        "temporary AWS credentials are not sent to another store; if they are meant for it, set AWS_ENDPOINT_URL_S3 to "
        "its URL, or else name its profile with `?aws_profile=`");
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

Outcome<RetryPolicy> configured_retries(const Settings& settings) {
  constexpr int64_t kMostRetries = 1000;
  if (const std::string mode = settings.text("retry_mode"); !mode.empty() && mode != "standard" && mode != "adaptive")
    return permanent("`retry_mode` must be `standard` or `adaptive`", "retry_mode");
  RetryPolicy policy;
  if (!settings.has("max_retries")) return policy;
  const int64_t retries = settings.number("max_retries").value_or(-1);
  if (retries < 0) return permanent("`max_retries` must be a whole number that is not negative", "max_retries");
  policy.attempts = static_cast<unsigned>(std::min(retries, kMostRetries)) + 1;
  policy.is_strict = true;
  return policy;
}

Outcome<WebOptions> configured_web(const Settings& settings, const Section& profile) {
  WebOptions web{settings.environment()};
  web.logs_paths = true;
  web.verify = !settings.flag("insecure");
  if (settings.has("http_proxy")) web.http_proxy = settings.text("http_proxy");
  if (settings.has("https_proxy")) web.https_proxy = settings.text("https_proxy");
  if (!settings.text("no_proxy").empty()) web.no_proxy = settings.text("no_proxy");
  std::string bundle = settings.text("custom_ca_bundle", {"AWS_CA_BUNDLE"});
  if (bundle.empty()) bundle = profile.get("ca_bundle");
  if (bundle.empty()) return web;
  Outcome<std::string> pem = read_named_file(bundle, "the CA bundle", settings.environment());
  if (pem.failure) return permanent(pem.failure->what, "custom_ca_bundle");
  if (pem.value.find("-----BEGIN ") == std::string::npos)
    return permanent("the CA bundle holds no certificate in PEM", "custom_ca_bundle");
  web.authorities = std::move(pem.value);
  return web;
}

}  // namespace

Outcome<std::shared_ptr<Session>> open_session(const Settings& settings) { return open_store_session(settings, ""); }

Outcome<std::shared_ptr<Session>> open_store_session(const Settings& settings, const std::string& url) {
  if (Status failure = CredentialChain::check(settings)) return *failure;
  const Outcome<Profiles> profiles = Profiles::load(settings);
  if (profiles.failure) return *profiles.failure;
  const std::string name = selected_profile(settings);
  const Section* found = profiles.value.find("profile", name.empty() ? "default" : name);
  const Section profile = found == nullptr ? Section() : *found;

  std::string region = settings.text("region", {"AWS_REGION", "AWS_DEFAULT_REGION"});
  if (region.empty()) region = profile.get("region");
  if (region.empty()) return permanent("`region` is required, unless AWS_REGION or the profile gives one", "region");
  std::string sts_region = settings.text("sts_region");
  if (sts_region.empty()) sts_region = region;
  Outcome<RetryPolicy> retries = configured_retries(settings);
  Outcome<Endpoints> endpoints = Endpoints::configure(settings, profiles.value, profile);
  Outcome<WebOptions> web = configured_web(settings, profile);
  for (const Status& failure :
       {check_region(settings, region, "region"), check_region(settings, sts_region, "sts_region"), retries.failure,
        endpoints.failure, web.failure})
    if (failure) return *failure;
  bool may_send_token = true;
  if (!url.empty()) {
    std::optional<Address> store = parse_address(url);
    if (!store) return permanent("the store's address must be an HTTP URL without user info");
    may_send_token = settings.has("access_key") || endpoints.value.is_trusted_store(*store);
    endpoints.value.use_store(std::move(*store));
  }
  return std::shared_ptr<Session>(std::make_shared<SigningSession>(
      settings, SessionOptions{std::move(region), std::move(sts_region), retries.value, std::move(endpoints.value),
                               std::move(web.value), may_send_token}));
}

}  // namespace pravo::remote::aws
