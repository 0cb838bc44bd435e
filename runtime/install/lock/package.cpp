#include "runtime/install/lock/package.h"

#include <sys/utsname.h>

#include <algorithm>
#include <filesystem>
#include <vector>

#include <fmt/format.h>

#include "ir/base/url_text.h"

namespace pravo::install {

namespace {
constexpr std::string_view kDefaultHost = "registry.terraform.io";
}

std::string ProviderAddress::to_string() const { return fmt::format("{}/{}/{}", host, space, type); }

std::string ProviderAddress::short_text() const {
  return host == kDefaultHost ? fmt::format("{}/{}", space, type) : to_string();
}

std::optional<ProviderAddress> parse_provider_address(std::string_view text) {
  const size_t first = text.find('/');
  const size_t last = text.rfind('/');
  if (first == std::string_view::npos || first == last || text.find('/', first + 1) != last) return std::nullopt;
  ProviderAddress address{registry_host(text.substr(0, first)), std::string(text.substr(first + 1, last - first - 1)),
                          std::string(text.substr(last + 1))};
  // The parts become names of directories.
  for (const std::string& part : {address.host, address.space, address.type})
    if (part.empty() || part.front() == '.') return std::nullopt;
  return address;
}

std::string current_platform() {
  // Packages are named as Go names systems and processors.
  utsname name{};
  ::uname(&name);
  std::string system = name.sysname;
  std::transform(system.begin(), system.end(), system.begin(), [](unsigned char c) { return std::tolower(c); });
#if defined(__x86_64__)
  constexpr std::string_view kProcessor = "amd64";
#elif defined(__aarch64__)
  constexpr std::string_view kProcessor = "arm64";
#elif defined(__i386__)
  constexpr std::string_view kProcessor = "386";
#elif defined(__arm__)
  constexpr std::string_view kProcessor = "arm";
#else
  const std::string kProcessor = name.machine;
#endif
  return fmt::format("{}_{}", system, kProcessor);
}

std::string package_directory(std::string_view base, const ProviderAddress& address, std::string_view version,
                              std::string_view platform) {
  return fmt::format("{}/{}/{}/{}", base, address.to_string(), version, platform);
}

std::string find_executable(const std::string& directory, std::string_view type) {
  const std::string prefix = fmt::format("terraform-provider-{}", type);
  std::vector<std::string> found;
  std::error_code error;
  for (std::filesystem::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
    std::string name = at->path().filename().string();
    if (!name.starts_with(prefix)) continue;
    std::string_view rest = std::string_view(name).substr(prefix.size());
    std::error_code ignored;
    if ((rest.empty() || rest[0] == '_' || rest[0] == '.') && at->is_regular_file(ignored)) found.push_back(name);
  }
  if (found.empty()) return {};
  return fmt::format("{}/{}", directory, *std::min_element(found.begin(), found.end()));
}

}  // namespace pravo::install
