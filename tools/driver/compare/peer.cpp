#include "tools/driver/compare/peer.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <re2/re2.h>

#include "tools/driver/compile/choose_dialect.h"

namespace pravo::compare {

std::optional<std::string> find_peer(Planner& peer, const std::string& directory, const CompareRequest& request) {
  const auto fail = [&](std::string reason) {
    peer.failure.reason = std::move(reason);
    return std::nullopt;
  };
  // The wrappers of the peers' set-up actions copy all output to this file, or to standard output if it is unset.
  peer.variables = {"GITHUB_OUTPUT=/dev/null"};
  std::vector<std::string> programs{"terraform", "tofu"};
  if (driver::directory_dialect(directory, request.environment) == Dialect::OpenTofu) std::ranges::reverse(programs);
  if (!request.peer.empty()) programs = {request.peer};
  for (const std::string& program : programs) {
    peer.program = program;
    const ChildResult result = peer.run({"version"});
    if (result.not_found && request.peer.empty()) continue;
    if (!result.failure.empty()) return fail(result.failure);
    if (RE2::PartialMatch(result.output, R"(\bpravoc \d)"))
      return fail(fmt::format("`{}` is pravoc itself; name Terraform or OpenTofu with -with=PROGRAM", program));
    std::string version;
    if (!RE2::PartialMatch(result.output, R"((?m)^(Terraform|OpenTofu) v(\S+))", &peer.name, &version))
      return fail(fmt::format("`{} version` names neither Terraform nor OpenTofu", program));
    // Older wrappers add lines of their own to the output, of which the first names the real program.
    RE2::PartialMatch(result.output, R"(^\[command\](/.*?/(?:terraform|tofu)-bin) )", &peer.program);
    return version;
  }
  return fail("neither `terraform` nor `tofu` is in the PATH; name the program with -with=PROGRAM");
}

}  // namespace pravo::compare
