// Plans one root with pravoc and with Terraform or OpenTofu, the peer, and compares the plans
// (docs/decisions/compare.md).
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "tools/driver/compare/difference.h"
#include "tools/driver/compare/switch_settings.h"

namespace pravo::compare {

struct CompareRequest {
  Environment environment;
  std::string pravoc;  // the program
  std::string peer;    // empty: `terraform` or `tofu`, by the dialect of the root
  // Arguments of `plan`.
  std::vector<std::string> variables;
  std::vector<std::string> shared_options;
  std::vector<std::string> own_options;  // for pravoc alone
  std::vector<std::string> targets;      // those among `shared_options`, unless the plan is a destroy
  // With -chdir, both programs start in this directory and get that option too, because `path.cwd` depends on it.
  std::string start_directory;
};

// Why a comparison was not completed.
struct Failure {
  std::string reason;
  std::string detail{};  // in lines
  std::string_view deviation{};
};

struct ProgramResult {
  std::string name;  // "Terraform"
  std::string version;
  std::optional<bool> planned{};  // nothing: it was not asked
  std::optional<double> seconds{};
  std::map<std::string, size_t> actions{};  // see count_actions()
};

struct RootComparison {
  enum class Verdict : uint8_t { Equal, Different, NotCompared };
  Verdict verdict() const {
    if (!failure.reason.empty()) return Verdict::NotCompared;
    return differences.empty() ? Verdict::Equal : Verdict::Different;
  }

  std::string directory;
  std::string environment;
  std::string workspace;
  std::vector<std::string> other_workspaces;
  std::optional<std::set<std::string>> hosted_variables;  // of a workspace with remote execution
  std::vector<std::string> unused_hosted_variables;       // see HostedInputs::left_out
  bool has_empty_state = false;
  ProgramResult peer;
  ProgramResult pravoc{"pravoc", PRAVO_VERSION};
  size_t objects = 0;  // what was compared
  size_t outputs = 0;
  size_t operations = 0;
  std::vector<Difference> differences;
  std::vector<std::string> unsteady;  // see SteadyDifferences
  std::vector<std::string> refused;   // the addresses that pravoc's plan needs in `-allow-destroy`
  std::vector<SwitchSetting> settings;
  Failure failure;
};

RootComparison compare_root(const std::string& directory, const CompareRequest& request,
                            const std::atomic<int>& interrupts);

}  // namespace pravo::compare
