#include "runtime/cloud/google/credentials.h"

#include <unistd.h>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "runtime/cloud/google/subject_token.h"
#include "runtime/cloud/oauth/jwt.h"
#include "runtime/cloud/oauth/reason.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/utc.h"

namespace pravo::remote::google {

namespace {

constexpr const char* kEveryApi = "https://www.googleapis.com/auth/cloud-platform";

Status require(const JsonView& json, std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names)
    if (json[name].text().empty()) return unusable(fmt::format("`{}` is missing", name));
  return std::nullopt;
}

std::string token_url(const JsonView& json) {
  const std::string own = json["token_uri"].text();
  return own.empty() ? "https://oauth2.googleapis.com/token" : own;
}

}  // namespace

Credentials::Credentials(CredentialOptions options)
    : options_(std::move(options)),
      web_({options_.environment}),
      direct_(oauth::without_proxy({options_.environment})),
      tokens_([this] { return fetch(); }) {}

Credentials::Token Credentials::fetch() {
  if (options_.impersonate.empty()) return own_token(options_.scope);
  const std::string url = fmt::format("https://iamcredentials.{}/v1/projects/-/serviceAccounts/{}:generateAccessToken",
                                      options_.universe, escape_component(options_.impersonate, "@"));
  return impersonate(own_token(kEveryApi), url, options_.delegates, options_.scope);
}

std::expected<Credentials::Document, Failure> Credentials::find_document() const {
  const Environment& environment = options_.environment;
  const auto read = [&](std::string_view path, const char* origin) -> std::expected<Document, Failure> {
    std::expected<std::string, Failure> text = oauth::read_credential_file(environment, path, origin);
    if (!text) return std::unexpected(text.error());
    return Document{origin, std::move(*text)};
  };
  if (!options_.access_token.empty()) return Document{"`access_token`"};
  if (trim(options_.credentials).starts_with('{')) return Document{"`credentials`", options_.credentials};
  if (!options_.credentials.empty()) return read(options_.credentials, "`credentials`");
  if (const std::string path = environment.get("GOOGLE_APPLICATION_CREDENTIALS"); !path.empty())
    return read(path, "GOOGLE_APPLICATION_CREDENTIALS");
  const std::string of_gcloud = environment.get("HOME") + "/.config/gcloud/application_default_credentials.json";
  if (::access(environment.resolve(of_gcloud).c_str(), F_OK) == 0) return read(of_gcloud, "gcloud");
  return Document{"the metadata server"};
}

std::expected<WebResponse, Failure> Credentials::send(Web& web, WebRequest request) {
  std::call_once(found_quota_project_, [this] {
    const std::string json = options_.impersonate.empty() ? find_document().value_or({}).json.value_or("") : "";
    quota_project_ = options_.environment.get("GOOGLE_CLOUD_QUOTA_PROJECT", JsonView(json)["quota_project_id"].text());
  });
  if (!quota_project_.empty()) request.headers.emplace_back("X-Goog-User-Project", quota_project_);
  request.headers.emplace_back("Authorization", "");
  for (bool first = true;; first = false) {
    const std::expected<std::string, Failure> token = tokens_.get();
    if (!token) return std::unexpected(token.error());
    request.headers.back().second = "Bearer " + *token;
    std::expected<WebResponse, Failure> reply = web.send(request);
    if (!reply) return reply;
    reply->reason = oauth::server_reason(request, *reply);
    if (reply->status != 401 || !first || !tokens_.replace(*token)) return reply;
  }
}

Credentials::Token Credentials::own_token(const std::string& scope) {
  const std::expected<Document, Failure> document = find_document();
  if (!document) return std::unexpected(document.error());
  log_credentials(
      "Google", document->origin + (options_.impersonate.empty() ? "" : ", then the account " + options_.impersonate));
  if (document->json) return from_json(JsonView(*document->json), scope);
  if (!options_.access_token.empty()) return oauth::Token{std::string(trim(options_.access_token))};
  return from_metadata_server();
}

Credentials::Token Credentials::cached(const std::string& identity, llvm::function_ref<Token()> make) const {
  return oauth::SharedTokens::shared(options_.environment, options_.universe + identity).get(make);
}

// A relative path names another file in each root.
std::string Credentials::identity_of(const JsonView& json) const {
  const JsonView source =
      (json["source_credentials"].exists() ? json["source_credentials"] : json)["credential_source"];
  const std::string path = source["file"].text() + source["executable"]["command"].text();
  return std::string(json.raw()) + (path.empty() ? "" : options_.environment.resolve(path));
}

Credentials::Token Credentials::from_json(const JsonView& json, const std::string& scope) {
  return cached(scope + identity_of(json), [&] { return sign_in(json, scope); });
}

Credentials::Token Credentials::sign_in(const JsonView& json, const std::string& scope) {
  if (!json.is_object()) return std::unexpected(unusable("they are not a JSON object"));
  const std::string type = json["type"].text();
  if (type == "service_account") return from_service_account(json, scope);
  if (type == "external_account") return from_external_account(json, scope);
  if (type == "authorized_user") {
    if (Status missing = require(json, {"client_id", "client_secret", "refresh_token"}))
      return std::unexpected(*missing);
    return oauth::post_token_form(web_, token_url(json),
                                  {{"grant_type", "refresh_token"},
                                   {"client_id", json["client_id"].text()},
                                   {"client_secret", json["client_secret"].text()},
                                   {"refresh_token", json["refresh_token"].text()}},
                                  "renew the login of `gcloud auth application-default login`");
  }
  if (type == "external_account_authorized_user") {
    if (Status missing = require(json, {"client_id", "client_secret", "refresh_token", "token_url"}))
      return std::unexpected(*missing);
    const std::string form =
        oauth::encode_fields({{"grant_type", "refresh_token"}, {"refresh_token", json["refresh_token"].text()}});
    const std::string login = to_base64(json["client_id"].text() + ':' + json["client_secret"].text());
    return oauth::ask_for_token(
        web_,
        {"POST",
         json["token_url"].text(),
         {{"Authorization", "Basic " + login}, {"Content-Type", "application/x-www-form-urlencoded"}},
         form},
        "renew the workforce login of `gcloud auth application-default login`");
  }
  if (type == "impersonated_service_account") {
    if (Status missing = require(json, {"service_account_impersonation_url"})) return std::unexpected(*missing);
    const JsonView source = json["source_credentials"];
    if (source["type"].text() == type)
      return std::unexpected(unusable("`source_credentials` impersonate an account themselves"));
    std::vector<std::string> delegates;
    for (const JsonView& delegate : json["delegates"].elements()) delegates.push_back(delegate.text());
    return impersonate(from_json(source, kEveryApi), json["service_account_impersonation_url"].text(), delegates,
                       scope);
  }
  return std::unexpected(unusable(
      type.empty() ? "`type` is missing" : fmt::format("the type `{}` is not supported", oauth::plain_code(type))));
}

Credentials::Token Credentials::from_service_account(const JsonView& json, const std::string& scope) {
  if (Status missing = require(json, {"client_email", "private_key"})) return std::unexpected(*missing);
  const std::expected<oauth::SigningKey, Failure> key = oauth::key_from_pem(json["private_key"].text());
  if (!key) return std::unexpected(unusable(key.error().what));
  // Other universes have no token service: their APIs accept the signed claims themselves.
  const bool exchanged = options_.universe == kPublicUniverse;
  const std::string account = json["client_email"].text();
  const int64_t issued = oauth::now() - 10;  // a time in the server's future is refused
  const int64_t expires = issued + 3600;
  const std::expected<std::string, Failure> jwt = oauth::sign_jwt(
      *key, runtime::format_text_fields({{"alg", "RS256"}, {"typ", "JWT"}, {"kid", json["private_key_id"].text()}}),
      fmt::format(R"({{"iss":{},"{}":{},"scope":{},"iat":{},"exp":{}}})", json_string(account),
                  exchanged ? "aud" : "sub", json_string(exchanged ? token_url(json) : account), json_string(scope),
                  issued, expires));
  if (!jwt) return std::unexpected(unusable(jwt.error().what));
  if (!exchanged) return oauth::Token{*jwt, expires};
  return oauth::post_token_form(web_, token_url(json),
                                {{"grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer"}, {"assertion", *jwt}},
                                "get a token for the service account");
}

Credentials::Token Credentials::from_external_account(const JsonView& json, const std::string& scope) {
  if (Status missing = require(json, {"audience", "subject_token_type", "token_url"})) return std::unexpected(*missing);
  if (json["client_id"].exists())
    return std::unexpected(unusable("`client_id` of an external account is not supported"));
  const std::string account_url = json["service_account_impersonation_url"].text();
  if (account_url.empty()) return exchange(json, scope);
  return impersonate(cached("federated " + identity_of(json), [&] { return exchange(json, kEveryApi); }), account_url,
                     {}, scope,
                     json["service_account_impersonation"]["token_lifetime_seconds"].number().value_or(3600));
}

Credentials::Token Credentials::exchange(const JsonView& json, const std::string& scope) {
  const std::expected<std::string, Failure> subject = subject_token(json, options_.environment, web_, direct_);
  if (!subject) return std::unexpected(subject.error());
  oauth::Fields form = {{"grant_type", "urn:ietf:params:oauth:grant-type:token-exchange"},
                        {"audience", json["audience"].text()},
                        {"scope", scope},
                        {"requested_token_type", "urn:ietf:params:oauth:token-type:access_token"},
                        {"subject_token", *subject},
                        {"subject_token_type", json["subject_token_type"].text()}};
  if (const std::string project = json["workforce_pool_user_project"].text(); !project.empty())
    form.emplace_back("options", runtime::format_text_fields({{"userProject", project}}));
  return oauth::post_token_form(web_, json["token_url"].text(), form, "exchange the token of the external account");
}

Credentials::Token Credentials::from_metadata_server() {
  const std::string url = fmt::format("http://{}/computeMetadata/v1/instance/service-accounts/default/token",
                                      options_.environment.get("GCE_METADATA_HOST", "169.254.169.254"));
  const WebRequest request{"GET", url, {{"Metadata-Flavor", "Google"}}};
  // Outside Google Cloud nothing answers there, and retries would only delay the message.
  if (!has_metadata_server_ && !direct_.send(request))
    return std::unexpected(Failure{Failure::Kind::Permanent,
                                   "there are no Google credentials, and no metadata server answers; run `gcloud auth "
                                   "application-default login`, or set GOOGLE_APPLICATION_CREDENTIALS"});
  has_metadata_server_ = true;
  return oauth::ask_for_token(direct_, request, "get Google credentials from the metadata server");
}

Credentials::Token Credentials::impersonate(const Token& source, const std::string& url,
                                            const std::vector<std::string>& delegates, const std::string& scope,
                                            int64_t seconds) {
  if (!source) return source;
  std::string chain;
  for (const std::string& delegate : delegates) {
    if (!chain.empty()) chain += ',';
    chain += json_string(delegate.starts_with("projects/") ? delegate : "projects/-/serviceAccounts/" + delegate);
  }
  const std::string body =
      fmt::format(R"({{"delegates":[{}],"scope":[{}],"lifetime":"{}s"}})", chain, json_string(scope), seconds);
  const std::expected<std::string, Failure> text = oauth::ask(
      web_, {"POST", url, {{"Authorization", "Bearer " + source->text}, {"Content-Type", "application/json"}}, body},
      "impersonate the service account");
  if (!text) return std::unexpected(text.error());
  const JsonView reply(*text);
  // Fractions of a second are dropped.
  const std::optional<int64_t> expires = runtime::seconds_of_utc(reply["expireTime"].text().substr(0, 19) + 'Z');
  oauth::Token token{reply["accessToken"].text(), expires.value_or(oauth::now() + seconds)};
  if (!token.text.empty()) return token;
  return std::unexpected(
      Failure{Failure::Kind::Permanent, "cannot impersonate the service account: the reply holds no token"});
}

}  // namespace pravo::remote::google
