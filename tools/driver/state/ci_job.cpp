#include "tools/driver/state/ci_job.h"

#include <fmt/format.h>

namespace pravo::driver {

namespace {

std::string given_address(const Environment& environment) {
  if (const std::string run = environment.get("GITHUB_RUN_ID"); !run.empty())
    return fmt::format("{}/{}/actions/runs/{}", environment.get("GITHUB_SERVER_URL", "https://github.com"),
                       environment.get("GITHUB_REPOSITORY"), run);
  if (const std::string build = environment.get("BUILD_BUILDID"); !build.empty())
    return fmt::format("{}{}/_build/results?buildId={}", environment.get("SYSTEM_COLLECTIONURI"),
                       environment.get("SYSTEM_TEAMPROJECTID"), build);
  for (const char* name : {"CI_JOB_URL", "BUILDKITE_BUILD_URL", "CIRCLE_BUILD_URL", "CODEBUILD_BUILD_URL", "BUILD_URL"})
    if (std::string address = environment.get(name); !address.empty())
      return address.substr(0, address.find_first_of("?#"));
  return {};
}

}  // namespace

std::string ci_job(const Environment& environment) {
  constexpr size_t kLongest = 300;
  std::string address = given_address(environment);
  if (!(address.starts_with("https://") || address.starts_with("http://")) || address.size() > kLongest) return {};
  const size_t host = address.find("://") + 3;
  if (const size_t at = address.rfind('@'); at != std::string::npos) address.erase(host, at + 1 - host);
  return address;
}

std::string ci_actor(const Environment& environment) {
  return environment.get("GITHUB_ACTOR", environment.get("GITLAB_USER_LOGIN")).substr(0, 100);
}

}  // namespace pravo::driver
