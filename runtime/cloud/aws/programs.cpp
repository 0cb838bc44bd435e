#include "runtime/cloud/aws/programs.h"

#include <unistd.h>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/cloud/aws/profiles.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/support/json_view.h"
#include "runtime/support/process.h"
#include "runtime/support/visible.h"

namespace pravo::remote::aws {

namespace {

bool is_file_of(const Environment& environment, std::string_view path) {
  return ::access(environment.resolve(path).c_str(), F_OK) == 0;
}

// AWS's SDK for Go drops the quotes around a whole value. A path with spaces still needs them.
std::string without_outer_quotes(const std::string& command, const Environment& environment) {
  if ((command[0] != '"' && command[0] != '\'') || command.find(command[0], 1) != command.size() - 1) return command;
  const std::string inner = command.substr(1, command.size() - 2);
  return is_file_of(environment, expand_path(inner, environment)) ? command : inner;
}

std::expected<Credentials, Failure> cached_login(const std::string& session, const Environment& environment) {
  const std::string path = fmt::format("{}/{}.json", environment.get("AWS_LOGIN_CACHE_DIRECTORY", "~/.aws/login/cache"),
                                       runtime::sha256_hex(session));
  const std::expected<std::string, Failure> text = read_named_file(path, "the cache of `aws login`", environment);
  if (!text) return std::unexpected(text.error());
  const JsonView token = JsonView(*text)["accessToken"];
  return checked_credentials(
      {token["accessKeyId"].text(), token["secretAccessKey"].text(), token["sessionToken"].text()},
      token["expiresAt"].text(), "the cache of `aws login`");
}

}  // namespace

bool depends_on_directory(const std::string& command, const Environment& environment) {
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(command, words, " \t\"'=<>;|&()`");
  return std::ranges::any_of(words, [&](llvm::StringRef word) {
    return word.contains_insensitive("pwd") || (word.front() != '/' && is_file_of(environment, word));
  });
}

// Neither the command nor what it prints is quoted, since both may hold secrets.
std::expected<Credentials, Failure> process_credentials(const std::string& command, const std::string& label,
                                                        const Environment& environment) {
  install::ProcessOptions options;
  options.environment = environment;
  options.directory = environment.absolute_directory();
  options.may_prompt = true;
  const install::ProcessResult result =
      install::run_process({"/bin/sh", "-c", without_outer_quotes(command, environment)}, options);
  if (!result.fault.empty()) return std::unexpected(permanent(fmt::format("cannot run {}: {}", label, result.fault)));
  if (!result.ok())
    return std::unexpected(
        permanent(fmt::format("{} failed with exit code {}; run it to see why", label, result.exit_code)));
  if (JsonView(result.output)["Version"].text() != "1")
    return std::unexpected(permanent(label + " did not print a JSON object with `Version` 1"));
  return parse_credentials(result.output, "SessionToken", label);
}

std::expected<Credentials, Failure> login_credentials(const std::string& session, const std::string& profile,
                                                      const Environment& environment) {
  constexpr int64_t kRefreshMargin = 300;
  std::expected<Credentials, Failure> keys = cached_login(session, environment);
  if (keys && keys->expires.value_or(0) <= seconds_now() + kRefreshMargin) {
    install::ProcessOptions options;
    options.environment = environment;
    // What it prints is not used: with other shared files, its profile of this name may be another identity.
    const std::string fault =
        install::run_process({"aws", "configure", "export-credentials", "--profile=" + profile}, options).fault;
    keys = cached_login(session, environment);
    if (keys && keys->expires.value_or(0) <= seconds_now())
      keys = std::unexpected(permanent("the credentials of `aws login` have expired, and " +
                                       (fault.empty() ? "the AWS CLI did not renew them" : fault)));
  }
  if (!keys) keys.error().what += fmt::format("; run `aws login --profile {}`", runtime::shell_word(profile));
  return keys;
}

}  // namespace pravo::remote::aws
