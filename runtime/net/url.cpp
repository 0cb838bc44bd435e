#include "runtime/net/url.h"

#include <arpa/inet.h>
#include <netinet/in.h>

#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/unicode.h"
#include "ir/base/url_text.h"
#include "runtime/net/late_library.h"

namespace pravo::install {

namespace {

// libidn2 is what libcurl resolves such names with. Without it, a name matches only as it is written.
std::string to_punycode(const std::string& name) {
  using ToAscii = int(const char* input, char** output, int flags);
  static ToAscii* const to_ascii = [] {
    ToAscii* function = nullptr;
    LateLibrary("libidn2.so.0").find(function, "idn2_to_ascii_8z");
    return function;
  }();
  constexpr int kNonTransitional = 8;
  char* ascii = nullptr;
  if (to_ascii == nullptr || to_ascii(name.c_str(), &ascii, kNonTransitional) != 0) return name;
  std::string result = ascii;
  std::free(ascii);
  return result;
}

}  // namespace

std::string url_scheme(std::string_view url) {
  const size_t end = url.find("://");
  if (end == std::string_view::npos || url.find_first_of("/?#") < end) return "";
  return llvm::StringRef(url.substr(0, end)).lower();
}

std::string host_without_port(std::string_view host) {
  if (host.starts_with('[')) return std::string(host.substr(1, host.find(']') - 1));
  return std::string(host.substr(0, host.find(':')));
}

std::string comparable_host(std::string_view host) {
  std::string lower = registry_host(host);
  if (is_ascii(lower)) return lower;
  const size_t port = std::min(lower.find(':'), lower.size());
  return to_punycode(lower.substr(0, port)) + lower.substr(port);
}

bool is_loopback_host(std::string_view host) {
  const std::string name = comparable_host(host_without_port(host));
  in_addr v4{};
  in6_addr v6{};
  if (::inet_pton(AF_INET, name.c_str(), &v4) == 1) return ntohl(v4.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
  if (::inet_pton(AF_INET6, name.c_str(), &v6) == 1) return IN6_IS_ADDR_LOOPBACK(&v6);
  return name == "localhost";
}

std::string escape_url(std::string_view url) {
  const size_t authority = url.find("://");
  const size_t path =
      std::min(url.find_first_of("/?#", authority == std::string_view::npos ? 0 : authority + 3), url.size());
  std::string out(url.substr(0, path));
  for (const char c : url.substr(path)) {
    if (c != ' ' && llvm::isPrint(c))
      out += c;
    else
      out += fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return out;
}

std::string resolve_url(const std::string& base, const std::string& relative) {
  if (!url_scheme(relative).empty()) return relative;
  const size_t host = base.find("://");
  if (host == std::string::npos) return relative;
  if (relative.starts_with("//")) return base.substr(0, host + 1) + relative;
  const size_t path = std::min(base.find_first_of("/?#", host + 3), base.size());
  if (relative.starts_with('/')) return base.substr(0, path) + relative;
  std::string directory = base.substr(0, std::min(base.find_first_of("?#"), base.size()));
  const size_t slash = directory.rfind('/');
  directory = slash < path || slash == std::string::npos ? base.substr(0, path) + "/" : directory.substr(0, slash + 1);
  std::string rest = relative;
  while (rest.starts_with("./") || rest.starts_with("../")) {
    if (rest.starts_with("../") && directory.size() > path + 1)
      directory.resize(directory.rfind('/', directory.size() - 2) + 1);
    rest.erase(0, rest.find('/') + 1);
  }
  return directory + rest;
}

std::string url_host(const std::string& url) {
  const size_t scheme = url.find("://");
  const size_t begin = scheme == std::string::npos ? 0 : scheme + 3;
  std::string host = url.substr(begin, url.find_first_of("/?#", begin) - begin);
  return host.substr(host.rfind('@') + 1);
}

}  // namespace pravo::install
