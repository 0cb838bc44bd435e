#include "runtime/cloud/azure/cloud.h"

#include <llvm/ADT/StringRef.h>

#include "ir/base/trim.h"
#include "runtime/cloud/oauth/token.h"
#include "runtime/support/json_view.h"

namespace pravo::remote::azure {

namespace {

std::string metadata_host_of(const Settings& settings) {
  return settings.text("metadata_host", {"ARM_METADATA_HOSTNAME", "ARM_METADATA_HOST"});
}

std::optional<Cloud> named_cloud(const Settings& settings) {
  const auto cloud = [](const char* storage, const char* login, const char* manager) {
    return Cloud{storage, login, manager, manager};
  };
  const std::string lower = llvm::StringRef(settings.text("environment", {"ARM_ENVIRONMENT"})).lower();
  if (lower.empty() || lower == "public" || lower == "global")
    return cloud("core.windows.net", "https://login.microsoftonline.com", "https://management.azure.com");
  if (lower == "china")
    return cloud("core.chinacloudapi.cn", "https://login.chinacloudapi.cn", "https://management.chinacloudapi.cn");
  if (lower == "usgovernment" || lower == "usgovernmentl4" || lower == "usgovernmentl5" || lower == "dod")
    return cloud("core.usgovcloudapi.net", "https://login.microsoftonline.us", "https://management.usgovcloudapi.net");
  return std::nullopt;
}

}  // namespace

Status check_cloud_settings(const Settings& settings) {
  const std::string host = metadata_host_of(settings);
  if (host.find_first_of("/@?# ") != std::string::npos)
    return Failure{Failure::Kind::Permanent, "`metadata_host` must be a host name", "metadata_host"};
  if (host.empty() && !named_cloud(settings))
    return Failure{Failure::Kind::Permanent,
                   "`environment` must be `public`, `china` or `usgovernment`, unless `metadata_host` is set",
                   "environment"};
  return std::nullopt;
}

std::expected<Cloud, Failure> configured_cloud(Web& web, const Settings& settings) {
  const std::string host = metadata_host_of(settings);
  if (host.empty()) return named_cloud(settings).value_or(Cloud());
  const std::string origin = "https://" + host;
  const std::expected<std::string, Failure> body =
      oauth::ask(web, {"GET", origin + "/metadata/endpoints?api-version=2022-09-01"},
                 "read the addresses of the cloud from `metadata_host`");
  if (!body) return std::unexpected(body.error());
  const JsonView reply(*body);
  Cloud cloud{
      reply["suffixes"]["storage"].text(), std::string(trim(reply["authentication"]["loginEndpoint"].text(), "/")),
      std::string(trim(reply["resourceManager"].text(), "/")), reply["authentication"]["audiences"].first().text()};
  if (cloud.manager.empty()) cloud.manager = origin;
  if (cloud.manager_audience.empty()) cloud.manager_audience = cloud.manager;
  if (cloud.storage_suffix.empty() || !cloud.login.starts_with("https://") || !cloud.manager.starts_with("https://"))
    return std::unexpected(
        Failure{Failure::Kind::Permanent, "`metadata_host` does not describe a cloud", "metadata_host"});
  return cloud;
}

}  // namespace pravo::remote::azure
