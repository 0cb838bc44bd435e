#include "runtime/install/installed.h"

#include <algorithm>
#include <filesystem>

#include "runtime/support/file_io.h"

namespace pravo::install {

std::vector<InstalledProvider> installed_providers(const std::string& data_directory, const LockFile& lock,
                                                   const Settings& settings) {
  std::vector<InstalledProvider> out;
  const std::string platform = current_platform();
  auto add = [&](const ProviderAddress& address, std::string version, std::string directory) {
    std::string executable = find_executable(directory, address.type);
    out.push_back({address, std::move(version), std::move(directory), std::move(executable)});
  };
  for (const auto& [address, directory] : settings.dev_overrides) add(address, "", directory);
  for (const auto& [address, provider] : lock.providers) {
    if (settings.dev_overrides.contains(address)) continue;
    const std::string version = provider.version.to_string();
    add(address, version, package_directory(data_directory + "/providers", address, version, platform));
  }
  std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.address < b.address; });
  return out;
}

namespace {
std::string record_of_own(const std::string& data_directory) { return data_directory + "/providers-of-pravoc"; }
}  // namespace

std::set<ProviderAddress> recorded_own_providers(const std::string& data_directory) {
  const std::string text = runtime::read_file(record_of_own(data_directory)).value_or("");
  std::set<ProviderAddress> out;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    if (auto address = parse_provider_address(line)) out.insert(std::move(*address));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
  return out;
}

std::string record_own_providers(const std::string& data_directory, const std::set<ProviderAddress>& own) {
  const std::string path = record_of_own(data_directory);
  std::error_code error;
  if (own.empty()) {
    std::filesystem::remove(path, error);
    return {};
  }
  std::filesystem::create_directories(data_directory, error);
  std::string text;
  for (const ProviderAddress& address : own) text += address.to_string() + "\n";
  runtime::WriteOptions options;
  options.new_mode = 0644;
  options.durable = false;
  return runtime::write_file_atomic(path, text, options).error_or({}).what;
}

}  // namespace pravo::install
