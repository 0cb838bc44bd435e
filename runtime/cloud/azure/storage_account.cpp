#include "runtime/cloud/azure/storage_account.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/encoding.h"
#include "ir/base/trim.h"
#include "runtime/cloud/azure/shared_key.h"
#include "runtime/net/url.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::azure {

namespace {

Failure invalid_setting(const std::string& argument, std::string_view why) {
  return {Failure::Kind::Permanent, fmt::format("`{}` {}", argument, why), argument};
}

}  // namespace

StorageAccount::StorageAccount(const Settings& settings, const WebOptions& options)
    : name_(settings.text("storage_account_name")),
      group_(settings.text("resource_group_name")),
      settings_(settings),
      key_(trim(settings.text("access_key", {"ARM_ACCESS_KEY"}))),
      signature_(trim(settings.text("sas_token", {"ARM_SAS_TOKEN"}), "? \r\n")),
      looks_up_endpoint_(settings.flag("lookup_blob_endpoint", {"ARM_USE_DNS_ZONE_ENDPOINT"})),
      web_(options),
      identity_(settings, options),
      credential_([this] { return fetch_credential(); }) {
  if (!key_.empty())
    method_ = Method::Key;
  else if (!signature_.empty())
    method_ = Method::Signature;
  else if (settings.flag("use_azuread_auth", {"ARM_USE_AZUREAD"}))
    method_ = Method::Entra;
}

std::expected<std::shared_ptr<StorageAccount>, Failure> StorageAccount::configure(const Settings& settings) {
  WebOptions options{.environment = settings.environment(), .logs_paths = true};
  if (const int64_t seconds = settings.number("timeout_seconds", {"ARM_TIMEOUT_SECONDS"}).value_or(-1); seconds >= 0)
    options.stall_timeout = std::chrono::seconds(seconds);
  auto account = std::make_shared<StorageAccount>(settings, options);
  // It becomes a part of the host name.
  const std::string& name = account->name_;
  if (name.size() < 3 || name.size() > 24 ||
      !std::ranges::all_of(name, [](char c) { return llvm::isDigit(c) || (c >= 'a' && c <= 'z'); }))
    return std::unexpected(invalid_setting(
        "storage_account_name", name.empty() ? "is required" : "must be 3 to 24 lower-case letters and digits"));
  if (Status failure = check_cloud_settings(settings)) return std::unexpected(*failure);
  if (!decode_base64(account->key_)) return std::unexpected(invalid_setting("access_key", "is not base64"));
  if (account->group_.empty() && account->looks_up_endpoint_)
    return std::unexpected(invalid_setting("resource_group_name", "is required with `lookup_blob_endpoint`"));
  if (account->group_.empty() && account->method_ == Method::FetchedKey)
    return std::unexpected(
        invalid_setting("resource_group_name", "is required without `access_key`, `sas_token` or `use_azuread_auth`"));
  return account;
}

std::expected<std::string, Failure> StorageAccount::ask_manager(const std::string& method, std::string_view operation,
                                                                std::string_view action) {
  const std::expected<oauth::Token, Failure> token = identity_.token(cloud_.login, cloud_.manager_audience);
  if (!token) return std::unexpected(token.error());
  std::expected<std::string, Failure> subscription = identity_.subscription();
  if (!subscription) return subscription;
  const std::string url = fmt::format(
      "{}/subscriptions/{}/resourceGroups/{}/providers/Microsoft.Storage/storageAccounts/{}{}?api-version=2023-01-01",
      cloud_.manager, escape_component(*subscription), escape_component(group_), name_, operation);
  return oauth::ask(web_, {method, url, {{"Authorization", "Bearer " + token->text}}},
                    fmt::format("{} of the storage account `{}`", action, name_));
}

Status StorageAccount::locate() {
  const std::lock_guard lock(mutex_);
  if (!endpoint_.empty()) return std::nullopt;
  std::expected<Cloud, Failure> found = configured_cloud(web_, settings_);
  if (!found) return found.error();
  cloud_ = std::move(*found);
  std::string endpoint = fmt::format("https://{}.blob.{}", name_, cloud_.storage_suffix);
  if (looks_up_endpoint_) {
    const std::expected<std::string, Failure> body = ask_manager("GET", "", "look up the address");
    if (!body) return body.error();
    endpoint = trim(JsonView(*body)["properties"]["primaryEndpoints"]["blob"].text(), "/");
    if (!endpoint.starts_with("https://"))
      return Failure{Failure::Kind::Permanent, fmt::format("the storage account `{}` has no blob service", name_)};
  }
  endpoint_ = std::move(endpoint);
  return std::nullopt;
}

std::expected<oauth::Token, Failure> StorageAccount::fetch_credential() {
  if (method_ == Method::Key || method_ == Method::Signature)
    log_credentials("Azure", method_ == Method::Key ? "`access_key`" : "`sas_token`");
  if (method_ == Method::Key) return oauth::Token{key_};
  if (method_ == Method::Signature) return oauth::Token{install::escape_url(signature_)};
  if (method_ == Method::Entra) return identity_.token(cloud_.login, "https://storage.azure.com");
  const std::expected<std::string, Failure> body = ask_manager("POST", "/listKeys", "fetch the key");
  if (!body) return std::unexpected(body.error());
  for (const JsonView& key : JsonView(*body)["keys"].elements())
    if (llvm::StringRef(key["permissions"].text()).equals_insensitive("full")) return oauth::Token{key["value"].text()};
  return std::unexpected(
      Failure{Failure::Kind::Permanent, fmt::format("the storage account `{}` has no key with full access", name_)});
}

std::expected<WebResponse, Failure> StorageAccount::send_with(const BlobRequest& request,
                                                              const std::string& credential) {
  WebRequest out{
      request.method,
      oauth::with_query(endpoint_ + escape_component(request.path, "/"), {request.query.begin(), request.query.end()}),
      {request.headers.begin(), request.headers.end()},
      request.body};
  if (method_ == Method::Signature)
    out.url += (request.query.empty() ? '?' : '&') + credential;
  else if (method_ == Method::Entra)
    out.headers.emplace_back("Authorization", "Bearer " + credential);
  else if (const std::optional<Str> key = decode_base64(credential))
    out.headers.emplace_back("Authorization", shared_key_authorization(request, name_, key->view()));
  else
    return std::unexpected(Failure{Failure::Kind::Permanent, "the key of the storage account is not base64"});
  return web_.send(out);
}

std::expected<WebResponse, Failure> StorageAccount::send(BlobRequest request) {
  if (Status failure = locate()) return std::unexpected(*failure);
  request.headers["x-ms-version"] = "2021-08-06";
  for (bool first = true;; first = false) {
    const std::expected<std::string, Failure> credential = credential_.get();
    if (!credential) return std::unexpected(credential.error());
    request.headers["x-ms-date"] = http_date(oauth::now());
    std::expected<WebResponse, Failure> reply = send_with(request, *credential);
    // A token may have been revoked, or the key rotated.
    const bool refused = reply && reply->status == (method_ == Method::Entra ? 401 : 403);
    if (!refused || !first || !credential_.replace(*credential)) return reply;
  }
}

}  // namespace pravo::remote::azure
