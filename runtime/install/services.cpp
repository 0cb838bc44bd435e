#include "runtime/install/services.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/base/text_encoding.h"
#include "runtime/net/url.h"

namespace pravo::install {

namespace {

std::string with_slash(std::string url) {
  if (!url.ends_with('/')) url += '/';
  return url;
}

}  // namespace

Services::Host& Services::host(const std::string& name) {
  std::lock_guard lock(mutex_);
  return hosts_[name];
}

std::expected<std::string, std::string> Services::find(const std::string& name, const std::string& service) {
  if (auto own = settings_.services.find(comparable_host(name)); own != settings_.services.end()) {
    auto url = own->second.find(service);
    if (url != own->second.end()) return with_slash(resolve_url(fmt::format("https://{}/", name), url->second));
    return std::unexpected(fmt::format("the CLI configuration defines no service `{}` for `{}`", service, name));
  }
  Host& entry = host(name);
  std::lock_guard lock(entry.mutex);
  if (!entry.asked) discover(name, entry);
  if (!entry.fault.empty()) return std::unexpected(entry.fault);
  auto url = entry.urls.find(service);
  if (url != entry.urls.end()) return url->second;
  return std::unexpected(fmt::format("`{}` does not provide the service `{}`", name, service));
}

void Services::discover(const std::string& name, Host& entry) {
  entry.asked = true;
  HttpRequest request;
  request.url = fmt::format("https://{}/.well-known/terraform.json", name);
  authorize(request, name);
  HttpAnswer answer = http_.get(request);
  if (!answer.ok()) {
    entry.fault = answer.status == 404 && answer.fault.empty() ? fmt::format("`{}` is not a registry", name)
                                                               : fmt::format("`{}`: {}", name, answer.why());
    return;
  }
  auto json = nlohmann::json::parse(answer.body, nullptr, false);
  if (!json.is_object()) {
    entry.fault = fmt::format("`{}` did not return valid JSON for {}{}", name, request.url,
                              encoding_note(without_byte_order_mark(answer.body)));
    return;
  }
  for (const auto& [service, url] : json.items())
    if (url.is_string()) entry.urls[service] = with_slash(resolve_url(answer.url, url.get<std::string>()));
}

void Services::authorize(HttpRequest& request, const std::string& name) {
  Host& entry = host(name);
  std::call_once(entry.credentials_found, [&] {
    entry.credentials.token = settings_.token(name);
    if (entry.credentials.token.empty() && !settings_.credentials_helper.empty())
      entry.credentials = ask_credentials_helper(settings_, name);
  });
  request.token = entry.credentials.token;
  request.login_problem = entry.credentials.problem;
}

}  // namespace pravo::install
