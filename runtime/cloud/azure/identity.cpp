#include "runtime/cloud/azure/identity.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "runtime/cloud/oauth/jwt.h"
#include "runtime/support/digest.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_view.h"
#include "runtime/support/process.h"

namespace pravo::remote::azure {

Identity::Identity(Settings settings, const WebOptions& options)
    : settings_(std::move(settings)), web_(options), direct_(oauth::without_proxy(options)) {}

bool Identity::uses_aks() const {
  return settings_.flag("use_aks_workload_identity", {"ARM_USE_AKS_WORKLOAD_IDENTITY"});
}

bool Identity::uses_cli() const { return settings_.flag("use_cli", {"ARM_USE_CLI"}, true); }

std::string Identity::tenant() const {
  const std::string own = settings_.text("tenant_id", {"ARM_TENANT_ID"});
  return own.empty() && uses_aks() ? settings_.environment().get("AZURE_TENANT_ID") : own;
}

std::expected<std::string, Failure> Identity::text_or_file(const std::string& argument,
                                                           const std::string& variable) const {
  std::string given(trim(settings_.text(argument, {variable})));
  const std::string of_file = argument + "_file_path";
  const std::string path = settings_.text(of_file, {variable + "_FILE_PATH"});
  if (path.empty()) return given;
  std::expected<std::string, Failure> file =
      oauth::read_credential_file(settings_.environment(), path, '`' + of_file + '`');
  if (!file) return file;
  if (!given.empty() && given != trim(*file))
    return std::unexpected(Failure{Failure::Kind::Permanent,
                                   fmt::format("`{}` differs from the file of `{}`", argument, of_file), argument});
  return std::string(trim(*file));
}

std::expected<oauth::Token, Failure> Identity::token(const std::string& login, const std::string& resource) {
  const std::string identity =
      settings_.identity({"client_", "oidc_", "use_", "msi_", "ado_", "tenant_id", "subscription_id"}) +
      text_or_file("client_id", "ARM_CLIENT_ID").value_or("");
  return oauth::SharedTokens::shared(settings_.environment(), login + resource + identity).get([&] {
    return sign_in(login, resource);
  });
}

std::expected<oauth::Token, Failure> Identity::sign_in(const std::string& login, const std::string& resource) {
  std::expected<std::string, Failure> client = text_or_file("client_id", "ARM_CLIENT_ID");
  if (!client) return std::unexpected(client.error());
  if (client->empty() && uses_aks()) *client = settings_.environment().get("AZURE_CLIENT_ID");
  if (!client->empty() && !tenant().empty()) {
    const std::string url = fmt::format("{}/{}/oauth2/v2.0/token", login, escape_component(tenant()));
    std::expected<oauth::Fields, Failure> form = proof(*client, url);
    if (!form) return std::unexpected(form.error());
    if (!form->empty()) {
      log_credentials("Azure", fmt::format("a service principal with a `{}`", form->back().first));
      form->insert(form->end(),
                   {{"grant_type", "client_credentials"}, {"client_id", *client}, {"scope", resource + "/.default"}});
      return oauth::post_token_form(web_, url, *form, "sign in to Microsoft Entra");
    }
  }
  if (settings_.flag("use_msi", {"ARM_USE_MSI"})) return managed_identity_token(*client, resource);
  if (uses_cli()) return cli_token(resource);
  return std::unexpected(
      Failure{Failure::Kind::Permanent,
              "there are no Azure credentials; set `access_key`, `sas_token`, `use_msi` or `use_cli`, or `tenant_id` "
              "and `client_id` with a secret, a certificate or an OIDC token"});
}

std::expected<oauth::Fields, Failure> Identity::proof(const std::string& client, const std::string& url) {
  std::expected<std::string, Failure> assertion = certificate_assertion(client, url);
  if (assertion && assertion->empty()) {
    const std::expected<std::string, Failure> secret = text_or_file("client_secret", "ARM_CLIENT_SECRET");
    if (!secret) return std::unexpected(secret.error());
    if (!secret->empty()) return oauth::Fields{{"client_secret", *secret}};
    if (settings_.flag("use_oidc", {"ARM_USE_OIDC"}) || uses_aks()) assertion = federated_assertion();
  }
  if (!assertion) return std::unexpected(assertion.error());
  if (assertion->empty()) return oauth::Fields();
  return oauth::Fields{{"client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"},
                       {"client_assertion", *assertion}};
}

std::expected<std::string, Failure> Identity::certificate_assertion(const std::string& client,
                                                                    const std::string& url) const {
  const std::string encoded = settings_.text("client_certificate", {"ARM_CLIENT_CERTIFICATE"});
  const std::string path = settings_.text("client_certificate_path", {"ARM_CLIENT_CERTIFICATE_PATH"});
  if (encoded.empty() && path.empty()) return std::string();
  std::expected<std::string, Failure> archive =
      std::unexpected(Failure{Failure::Kind::Permanent, "`client_certificate` is not base64", "client_certificate"});
  if (encoded.empty())
    archive = oauth::read_credential_file(settings_.environment(), path, "`client_certificate_path`");
  else if (const std::optional<Str> bytes = decode_base64(trim(encoded)))
    archive = std::string(bytes->view());
  if (!archive) return archive;
  const std::expected<oauth::SigningKey, Failure> key = oauth::key_from_pkcs12(
      *archive, settings_.text("client_certificate_password", {"ARM_CLIENT_CERTIFICATE_PASSWORD"}));
  if (!key) return std::unexpected(key.error());
  // The id has to be unique, not secret.
  const std::string id = format_uuid(
      runtime::sha256(fmt::format("{} {}", client, std::chrono::system_clock::now().time_since_epoch().count())));
  const int64_t issued = oauth::now();
  return oauth::sign_jwt(*key,
                         fmt::format(R"({{"alg":"RS256","typ":"JWT","x5t":"{}","x5c":["{}"]}})",
                                     oauth::to_base64url(key->thumbprint), to_base64(key->certificate)),
                         fmt::format(R"({{"aud":{0},"iss":{1},"sub":{1},"jti":"{2}","nbf":{3},"exp":{4}}})",
                                     json_string(url), json_string(client), id, issued, issued + 600));
}

std::expected<std::string, Failure> Identity::federated_assertion() {
  std::expected<std::string, Failure> given = text_or_file("oidc_token", "ARM_OIDC_TOKEN");
  if (!given || !given->empty()) return given;
  if (const std::string path = settings_.environment().get("AZURE_FEDERATED_TOKEN_FILE"); uses_aks() && !path.empty()) {
    std::expected<std::string, Failure> file =
        oauth::read_credential_file(settings_.environment(), path, "AZURE_FEDERATED_TOKEN_FILE");
    if (file) *file = std::string(trim(*file));
    return file;
  }
  const std::string url = settings_.text(
      "oidc_request_url", {"ARM_OIDC_REQUEST_URL", "ACTIONS_ID_TOKEN_REQUEST_URL", "SYSTEM_OIDCREQUESTURI"});
  const std::string bearer = settings_.text(
      "oidc_request_token", {"ARM_OIDC_REQUEST_TOKEN", "ACTIONS_ID_TOKEN_REQUEST_TOKEN", "SYSTEM_ACCESSTOKEN"});
  if (url.empty() || bearer.empty()) return std::string();
  const std::string connection =
      settings_.text("ado_pipeline_service_connection_id",
                     {"ARM_ADO_PIPELINE_SERVICE_CONNECTION_ID", "ARM_OIDC_AZURE_SERVICE_CONNECTION_ID",
                      "AZURESUBSCRIPTION_SERVICE_CONNECTION_ID"});
  const bool github = connection.empty();  // otherwise Azure DevOps
  oauth::Fields query = github ? oauth::Fields{{"audience", "api://AzureADTokenExchange"}}
                               : oauth::Fields{{"api-version", "7.1"}, {"serviceConnectionId", connection}};
  std::erase_if(query, [&](const auto& field) { return url.find(field.first + '=') != std::string::npos; });
  const WebRequest request{github ? "GET" : "POST",
                           oauth::with_query(url, query),
                           {{"Authorization", "Bearer " + bearer}, {"Content-Type", "application/json"}}};
  std::expected<std::string, Failure> body = oauth::ask(web_, request, "get an OIDC token from `oidc_request_url`");
  if (!body) return body;
  std::string assertion = JsonView(*body)[github ? "value" : "oidcToken"].text();
  if (!assertion.empty()) return assertion;
  return std::unexpected(
      Failure{Failure::Kind::Permanent, "the reply of `oidc_request_url` holds no token", "oidc_request_url"});
}

std::expected<oauth::Token, Failure> Identity::managed_identity_token(const std::string& client,
                                                                      const std::string& resource) {
  const Environment& environment = settings_.environment();
  WebRequest request{"GET", settings_.text("msi_endpoint", {"ARM_MSI_ENDPOINT"}), {{"Metadata", "true"}}};
  // App Service and Container Apps have a service of their own.
  const std::string own_service = environment.get("IDENTITY_ENDPOINT");
  const std::string header = environment.get("IDENTITY_HEADER");
  const bool hosted = !own_service.empty() && !header.empty() && (request.url.empty() || request.url == own_service);
  if (hosted) {
    request.url = own_service;
    request.headers.emplace_back("X-IDENTITY-HEADER", header);
  } else if (request.url.empty()) {
    request.url = environment.get("MSI_ENDPOINT", "http://169.254.169.254/metadata/identity/oauth2/token");
  }
  oauth::Fields query = {{"api-version", hosted ? "2019-08-01" : "2018-02-01"}, {"resource", resource}};
  if (!client.empty()) query.emplace_back("client_id", client);
  request.url = oauth::with_query(request.url, query);
  log_credentials("Azure", "the managed identity");
  return oauth::ask_for_token(direct_, request, "get a token for the managed identity");
}

std::expected<std::string, Failure> Identity::run_cli(std::vector<std::string> command) const {
  command.emplace_back("--output=json");
  install::ProcessOptions options;
  options.environment = settings_.environment();
  install::ProcessResult result = install::run_process(command, options);
  if (result.ok()) return std::move(result.output);
  if (!result.fault.empty())
    return std::unexpected(Failure{Failure::Kind::Permanent, "no Azure credentials are set, and " + result.fault});
  return std::unexpected(
      Failure{Failure::Kind::Permanent,
              fmt::format("`az account {}` failed; run it to see why, or sign in with `az login`", command[2])});
}

std::expected<oauth::Token, Failure> Identity::cli_token(const std::string& resource) const {
  const auto ask = [&](const std::string& option, const std::string& value) {
    std::vector<std::string> command = {"az", "account", "get-access-token", "--resource=" + resource};
    if (!value.empty()) command.push_back(option + value);
    return run_cli(std::move(command));
  };
  log_credentials("Azure", "the Azure CLI");
  // It accepts only one of the two.
  std::expected<std::string, Failure> output =
      tenant().empty() ? ask("--subscription=", settings_.text("subscription_id", {"ARM_SUBSCRIPTION_ID"}))
                       : ask("--tenant=", tenant());
  // With a managed identity and in Cloud Shell it refuses even the tenant that it is signed in to.
  if (!output && !tenant().empty() &&
      llvm::StringRef(JsonView(run_cli({"az", "account", "show"}).value_or(""))["tenantId"].text())
          .equals_insensitive(tenant()))
    output = ask("", "");
  if (!output) return std::unexpected(output.error());
  const JsonView reply(*output);
  // Older versions give only a local time, but promise five minutes.
  oauth::Token token{reply["accessToken"].text(), reply["expires_on"].number().value_or(oauth::now() + 300)};
  if (!token.text.empty()) return token;
  return std::unexpected(Failure{Failure::Kind::Permanent, "`az account get-access-token` printed no token"});
}

std::expected<std::string, Failure> Identity::subscription() {
  std::string id = settings_.text("subscription_id", {"ARM_SUBSCRIPTION_ID"});
  if (id.empty() && uses_cli()) id = JsonView(run_cli({"az", "account", "show"}).value_or(""))["id"].text();
  if (!id.empty()) return id;
  return std::unexpected(Failure{Failure::Kind::Permanent,
                                 "`subscription_id` is required to look up the storage account", "subscription_id"});
}

}  // namespace pravo::remote::azure
