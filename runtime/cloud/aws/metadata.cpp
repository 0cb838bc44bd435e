#include "runtime/cloud/aws/metadata.h"

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/trim.h"
#include "runtime/cloud/aws/endpoints.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/net/url.h"

namespace pravo::remote::aws {

namespace {

// These services are on the machine itself: they answer at once, and a proxy would reach those of another machine.
WebOptions direct_options(const Environment& environment, std::chrono::seconds patience) {
  return {.environment = environment,
          .http_proxy = "",
          .https_proxy = "",
          .connect_timeout = std::chrono::seconds(1),
          .stall_timeout = patience};
}

std::expected<std::string, Failure> metadata_text(Web& web, const WebRequest& request, std::string_view action) {
  std::expected<WebResponse, Failure> response = web.send(request);
  if (!response) return std::unexpected(response.error());
  if (!response->ok()) return std::unexpected(response->failure(action));
  return std::move(response->body);
}

}  // namespace

std::expected<std::string, Failure> container_url(const Environment& environment) {
  if (const std::string path = environment.get("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"); !path.empty()) {
    if (!path.starts_with('/'))
      return std::unexpected(permanent("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI must start with `/`"));
    return "http://169.254.170.2" + path;
  }
  std::string url = environment.get("AWS_CONTAINER_CREDENTIALS_FULL_URI");
  if (url.empty()) return url;
  const std::optional<Address> address = parse_address(url.substr(0, url.find('?')));
  if (address && install::url_scheme(url) == address->scheme) {
    const std::string host = install::host_without_port(address->host);
    if (address->scheme == "https" || install::is_loopback_host(address->host) || host == "169.254.170.2" ||
        host == "169.254.170.23" || host == "fd00:ec2::23")
      return url;
  }
  return std::unexpected(
      permanent("AWS_CONTAINER_CREDENTIALS_FULL_URI must use HTTPS, or name loopback or the agent of ECS or EKS"));
}

std::expected<Credentials, Failure> container_credentials(const std::string& url, const Environment& environment) {
  std::expected<std::string, Failure> token = environment.get("AWS_CONTAINER_AUTHORIZATION_TOKEN");
  if (const std::string file = environment.get("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"); !file.empty())
    token = read_named_file(file, "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", environment);
  if (!token) return std::unexpected(token.error());
  WebRequest request{"GET", url};
  if (!token->empty()) request.headers.emplace_back("Authorization", trim(*token));
  Web web(direct_options(environment, std::chrono::seconds(10)));
  const std::expected<std::string, Failure> answer =
      metadata_text(web, request, "get the credentials of the container");
  if (!answer) return std::unexpected(answer.error());
  return parse_credentials(*answer, "Token", "the container's credential endpoint");
}

std::expected<std::string, Failure> instance_url(const Settings& settings, const Section& profile) {
  if (settings.flag("skip_metadata_api_check", {"AWS_EC2_METADATA_DISABLED"})) return std::string();
  std::string mode = settings.text("ec2_metadata_service_endpoint_mode", {"AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE"});
  mode = llvm::StringRef(mode.empty() ? profile.get("ec2_metadata_service_endpoint_mode") : mode).lower();
  if (!mode.empty() && mode != "ipv4" && mode != "ipv6")
    return std::unexpected(permanent("`ec2_metadata_service_endpoint_mode` must be `IPv4` or `IPv6`",
                                     "ec2_metadata_service_endpoint_mode"));
  std::string url =
      settings.text("ec2_metadata_service_endpoint", {"AWS_EC2_METADATA_SERVICE_ENDPOINT", "AWS_METADATA_URL"});
  if (url.empty()) url = profile.get("ec2_metadata_service_endpoint");
  if (url.empty()) url = mode == "ipv6" ? "http://[fd00:ec2::254]" : "http://169.254.169.254";
  std::optional<Address> address = parse_address(url);
  if (!address)
    return std::unexpected(
        permanent("`ec2_metadata_service_endpoint` must be an HTTP URL", "ec2_metadata_service_endpoint"));
  address->path.clear();
  return address->url();
}

std::expected<Credentials, Failure> instance_credentials(const std::string& url, const Environment& environment,
                                                         bool& has_answered) {
  Web web(direct_options(environment, std::chrono::seconds(2)));
  const std::expected<std::string, Failure> token =
      metadata_text(web, {"PUT", url + "/latest/api/token", {{"x-aws-ec2-metadata-token-ttl-seconds", "60"}}},
                    "get a token of the instance metadata service");
  has_answered |= token || token.error().is_busy;
  WebRequest request{"GET", url + "/latest/meta-data/iam/security-credentials/"};
  // The token does not reach a container if the instance allows one hop only. Version 1 needs none.
  if (token)
    request.headers.emplace_back("x-aws-ec2-metadata-token", trim(*token));
  else if (llvm::StringRef(environment.get("AWS_EC2_METADATA_V1_DISABLED")).equals_insensitive("true"))
    return std::unexpected(token.error());
  const std::expected<std::string, Failure> roles = metadata_text(web, request, "find the role of the instance");
  if (!roles) return std::unexpected(status_of(token).value_or(roles.error()));
  has_answered = true;
  request.url += escape_component(trim(roles->substr(0, roles->find('\n'))), "+=,@");
  const std::expected<std::string, Failure> answer = metadata_text(web, request, "get the credentials of the instance");
  if (!answer) return std::unexpected(answer.error());
  return parse_credentials(*answer, "Token", "the instance metadata service");
}

}  // namespace pravo::remote::aws
