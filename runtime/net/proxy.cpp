#include "runtime/net/proxy.h"

#include <algorithm>
#include <array>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/net/url.h"

namespace pravo::remote {

namespace {

// As bytes; empty if it is a name.
std::string ip_address(const std::string& text) {
  std::array<char, sizeof(in6_addr)> bytes{};
  if (::inet_pton(AF_INET, text.c_str(), bytes.data()) == 1) return {bytes.data(), sizeof(in_addr)};
  return {bytes.data(), ::inet_pton(AF_INET6, text.c_str(), bytes.data()) == 1 ? bytes.size() : 0};
}

bool is_in_network(const std::string& address, llvm::StringRef cidr) {
  const std::string network = ip_address(cidr.split('/').first.str());
  size_t bits = 0;
  if (address.empty() || network.size() != address.size() || cidr.split('/').second.getAsInteger(10, bits) ||
      bits > 8 * address.size())
    return false;
  for (size_t bit = 0; bit < bits; ++bit)
    if (((address[bit / 8] ^ network[bit / 8]) & (0x80 >> bit % 8)) != 0) return false;
  return true;
}

struct HostAndPort {
  std::string name;
  std::string port;
};

HostAndPort split_host(llvm::StringRef host) {
  if (host.count(':') > 1 && !host.contains(']')) return {host.str(), ""};
  return {install::host_without_port(host), host.substr(host.rfind(']') + 1).split(':').second.str()};
}

bool covers_host(llvm::StringRef entry, const HostAndPort& host) {
  if (entry == "*") return true;
  const std::string address = ip_address(host.name);
  if (entry.contains('/')) return is_in_network(address, entry);
  const bool only_subdomains = entry.consume_front("*.") || entry.consume_front(".");
  const HostAndPort own = split_host(entry);
  if (own.name.empty() || (!own.port.empty() && own.port != host.port)) return false;
  if (!address.empty()) return address == ip_address(own.name);
  const std::string name = install::comparable_host(host.name);
  const std::string domain = install::comparable_host(own.name);
  return name.ends_with('.' + domain) || (!only_subdomains && name == domain);
}

// The spelling that is set.
std::string proxy_variable(const Environment& environment, llvm::StringRef name) {
  return environment.get(name.str()).empty() ? name.lower() : name.str();
}

// A failure quotes nothing, since a malformed password may look like a host.
std::expected<Proxy, Failure> parse_proxy(llvm::StringRef text, std::string_view origin) {
  std::string scheme = install::url_scheme(text);
  if (!scheme.empty()) text = text.drop_front(scheme.size() + 3);
  if (scheme.empty()) scheme = "http";
  // Go always lets the proxy resolve the name.
  if (scheme == "socks5") scheme = "socks5h";
  const size_t host_start = text.rfind('@') + 1;
  std::string host = text.substr(host_start).split('/').first.str();
  if (host.ends_with(':')) host.pop_back();
  const bool is_socks = scheme == "socks5h" || scheme == "socks4" || scheme == "socks4a" || scheme == "socks";
  if (split_host(host).port.empty()) host += is_socks ? ":1080" : scheme == "https" ? ":443" : ":80";
  if (uint16_t port = 0; (!is_socks && scheme != "http" && scheme != "https") || host.starts_with(':') ||
                         llvm::StringRef(split_host(host).port).getAsInteger(10, port))
    return std::unexpected(Failure{Failure::Kind::Permanent,
                                   fmt::format("the URL of the proxy in {} is malformed or not supported", origin)});
  return Proxy{fmt::format("{}://{}", scheme, host), host_start == 0 ? "" : text.take_front(host_start - 1).str(),
               fmt::format("the proxy `{}` of {}", host, origin)};
}

}  // namespace

bool bypasses_proxy(std::string_view list, const std::string& url) {
  HostAndPort host = split_host(install::url_host(url));
  if (host.port.empty()) host.port = install::url_scheme(url) == "https" ? "443" : "80";
  llvm::SmallVector<llvm::StringRef> entries;
  llvm::SplitString(list, entries, ", \t\r\n");
  return std::ranges::any_of(entries, [&](llvm::StringRef entry) { return covers_host(entry, host); });
}

std::expected<Proxy, Failure> choose_proxy(const WebOptions& options, const std::string& url) {
  const Environment& environment = options.environment;
  const bool is_secure = install::url_scheme(url) == "https";
  std::optional<std::string> text = is_secure ? options.https_proxy : options.http_proxy;
  std::string origin = "the configuration";
  if (!text) {
    if (install::is_loopback_host(install::url_host(url))) return Proxy();
    origin = proxy_variable(environment, is_secure ? "HTTPS_PROXY" : "HTTP_PROXY");
    if (environment.get(origin).empty() && options.use_all_proxy) origin = proxy_variable(environment, "ALL_PROXY");
    text = environment.get(origin);
  }
  if (text->empty() ||
      bypasses_proxy(options.no_proxy.value_or(environment.get(proxy_variable(environment, "NO_PROXY"))), url))
    return Proxy();
  std::expected<Proxy, Failure> proxy = parse_proxy(llvm::StringRef(*text).trim(), origin);
  if (proxy && proxy->login.empty()) proxy->login = escape_component(options.proxy_login, ":");
  return proxy;
}

}  // namespace pravo::remote
