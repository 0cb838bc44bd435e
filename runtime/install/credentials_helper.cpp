#include "runtime/install/credentials_helper.h"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/base/version.h"
#include "runtime/net/url.h"
#include "runtime/support/process.h"

namespace pravo::install {

namespace {

// The version in `PROGRAM_v1.2.3` or `PROGRAM_v1.2.3_x4`; 0.0.0 for `PROGRAM`; nothing for any other name.
std::optional<Version> helper_version(std::string_view file, const std::string& program) {
  if (file == program) return parse_version("0.0.0");
  const std::string prefix = program + "_v";
  if (!file.starts_with(prefix)) return std::nullopt;
  file.remove_prefix(prefix.size());
  return parse_version(file.substr(0, file.find("_x")));
}

// The path of the newest version in the plugin directories; otherwise the bare name, to be looked up in PATH.
std::string find_helper(const std::string& program) {
  const char* home = std::getenv("HOME");
  if (home == nullptr) return program;
  const std::filesystem::path plugins = std::filesystem::path(home) / ".terraform.d/plugins";
  std::string best = program;
  std::optional<Version> newest;
  for (const std::filesystem::path& directory : {plugins, plugins / current_platform()}) {
    std::error_code error;
    for (std::filesystem::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
      std::optional<Version> version = helper_version(at->path().filename().string(), program);
      std::error_code ignored;
      if (!version || !at->is_regular_file(ignored) || ::access(at->path().c_str(), X_OK) != 0) continue;
      if (newest && compare_versions(*version, *newest) <= 0) continue;
      newest = std::move(version);
      best = at->path().string();
    }
  }
  return best;
}

}  // namespace

HostCredentials ask_credentials_helper(const Settings& settings, const std::string& host) {
  std::vector<std::string> command{find_helper("terraform-credentials-" + settings.credentials_helper)};
  const auto& arguments = settings.credentials_helper_arguments;
  command.insert(command.end(), arguments.begin(), arguments.end());
  command.insert(command.end(), {"get", comparable_host(host)});
  const ProcessResult result = run_process(command);
  auto failed = [&](std::string_view why) {
    return HostCredentials{"", fmt::format("the credentials helper `{}` failed: {}", settings.credentials_helper, why)};
  };
  if (!result.fault.empty()) return failed(result.fault);
  if (!result.ok()) {
    // The protocol reserves the error output for a message to the user.
    const std::string message = result.errors.substr(0, result.errors.find_first_of("\r\n"));
    return failed(message.empty() ? fmt::format("exit status {}", result.exit_code) : message);
  }
  const auto json = nlohmann::json::parse(result.output, nullptr, false);
  if (!json.is_object()) return failed("its output is not a JSON object");
  const auto token = json.find("token");
  return {token != json.end() && token->is_string() ? token->get<std::string>() : "", ""};
}

}  // namespace pravo::install
