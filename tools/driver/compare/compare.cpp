#include "tools/driver/compare/compare.h"

#include <filesystem>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <re2/re2.h>

#include "frontend/terraform/load/file_names.h"
#include "runtime/support/visible.h"
#include "tools/driver/compare/change_differences.h"
#include "tools/driver/compare/deviations.h"
#include "tools/driver/compare/hosted_inputs.h"
#include "tools/driver/compare/order_differences.h"
#include "tools/driver/compare/peer.h"
#include "tools/driver/compare/planner.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/repository/terragrunt_parent.h"
#include "tools/driver/state/hosted_workspaces.h"
#include "tools/driver/state/record_directory.h"

namespace pravo::compare {

namespace {

// A step that returns false has set the reason.
class RootComparer {
 public:
  RootComparer(const std::string& directory, const CompareRequest& request, const std::atomic<int>& interrupts)
      : request_(request),
        interrupts_(interrupts),
        peer_(directory, request, interrupts),
        ours_(directory, request, interrupts) {
    out_.directory = directory;
    ours_.program = request.pravoc;
  }

  RootComparison run() {
    if (check_directory() && choose_peer() && pass_hosted_inputs() && pass_environment() && check_workspace() &&
        plan_both() && compare_changes())
      compare_order();
    if (interrupts_ != 0) out_.failure = {"interrupted"};
    // They would be those of a program that may not be the right one for this root.
    if (out_.peer.planned != true) out_.settings.clear();
    out_.refused.assign(ours_.confirmed.begin(), ours_.confirmed.end());
    return std::move(out_);
  }

 private:
  bool give_up(std::string reason) {
    out_.failure.reason = std::move(reason);
    return false;
  }

  bool give_up(const Planner& side, std::string_view more = {}) {
    out_.failure = side.failure;
    out_.failure.reason += more;
    return false;
  }

  bool check_directory() {
    if (std::error_code ignored; !std::filesystem::is_directory(out_.directory, ignored))
      return give_up("there is no such directory");
    if (std::error_code ignored;
        std::filesystem::exists(std::filesystem::path(out_.directory) / load::kUnitFile, ignored) &&
        (out_.directory != "." || !repository::is_started_by_terragrunt()))
      return give_up(
          "only Terragrunt has this unit's inputs and backend; run `terragrunt run -- compare` there, "
          "with TG_TF_PATH set to a link to pravoc named `terraform`, and `compare` in the commands of its "
          "`extra_arguments`");
    for (const std::string& option : request_.shared_options)
      if (std::error_code ignored;
          option.starts_with("-state=") &&
          !std::filesystem::exists(std::filesystem::path(out_.directory) / option.substr(option.find('=') + 1),
                                   ignored))
        return give_up("the file of -state does not exist");
    return !driver::is_specification_directory(out_.directory) || give_up("only pravoc can plan a specification");
  }

  bool choose_peer() {
    const std::optional<std::string> version = find_peer(peer_, out_.directory, request_);
    if (!version) return give_up(peer_);
    out_.peer = {peer_.name, *version};
    adopt_settings();
    return true;
  }

  bool pass_hosted_inputs() {
    peer_.variables.emplace_back("TF_FORCE_LOCAL_BACKEND=1");
    hosted_ = find_hosted_inputs(
        driver::in_root(request_.environment, out_.directory, request_.environment.get(driver::kEnvironmentVariable)));
    if (!hosted_.runs_remotely) return true;
    if (!hosted_.failure.empty()) return give_up(hosted_.failure);
    hosted_file_ = MemoryFile(hosted_.var_file);
    hosted_.variables.push_back(fmt::format("{}=1", driver::kComparingVariable));
    for (Planner* side : {&peer_, &ours_}) {
      side->hosted_values = "-var-file=" + hosted_file_.path();
      llvm::append_range(side->variables, hosted_.variables);
    }
    out_.hosted_variables = hosted_.names;
    out_.unused_hosted_variables = hosted_.left_out;
    return true;
  }

  // The peer gets what `-environment` stands for.
  bool pass_environment() {
    const std::string name = request_.environment.get(driver::kEnvironmentVariable);
    const Environment here = driver::in_root(request_.environment, out_.directory, name);
    const std::optional<driver::RootEnvironment> selected = driver::selected_environment(here);
    // Only pravoc's plan runs, which lists the environments.
    if (!selected) return name.empty() || plan(ours_, out_.pravoc) || give_up(ours_);
    out_.environment = selected->name;
    for (const std::string& path : selected->var_files) peer_.declared_values.push_back("-var-file=" + path);
    for (const std::string& assignment : selected->variables) peer_.declared_values.push_back("-var=" + assignment);
    if (!selected->fixed_workspace().empty()) peer_.variables.push_back("TF_WORKSPACE=" + selected->fixed_workspace());
    if (std::error_code ignored;
        selected->sets_backend() || std::filesystem::exists(driver::record_directory(here), ignored)) {
      peer_.variables.push_back("TF_DATA_DIR=" + driver::record_directory(here));
      peer_.init_advice =
          fmt::format("run `pravoc init -environment={} {}` first, which sets up this environment for both programs",
                      runtime::shell_word(selected->name), runtime::shell_word(out_.directory));
    }
    return true;
  }

  // Terraform is the default peer, so only -with shows that it is the program which manages the root.
  Dialect peer_dialect() const {
    if (peer_.name == dialect_title(Dialect::OpenTofu)) return Dialect::OpenTofu;
    return request_.peer.empty() ? Dialect::NotChosen : Dialect::Terraform;
  }

  // Whether pravoc's last plan has shown that it needs a further setting.
  bool adopt_settings() {
    own_messages_ += ours_.messages;
    out_.settings =
        switch_settings(out_.directory, request_.environment, peer_dialect(), out_.peer.version, own_messages_);
    const size_t before = std::exchange(ours_.variables, hosted_.variables).size();
    for (const SwitchSetting& setting : out_.settings)
      ours_.variables.push_back(fmt::format("{}={}", setting.variable, setting.value));
    return ours_.variables.size() > before;
  }

  // A plan would create a missing one. Credentials for one state may not allow the listing.
  bool check_workspace() {
    ChildResult listed = ours_.run({"workspace", "list"});
    if (listed.exit_code != 0 && !hosted_.is_hosted) listed = peer_.run({"workspace", "list", "-no-color"});
    if (listed.exit_code != 0) {
      std::istringstream(ours_.run({"workspace", "show"}).output) >> out_.workspace;
      return true;
    }
    std::istringstream lines(listed.output);
    for (std::string line, name; std::getline(lines, line);)
      if (RE2::FullMatch(line, R"([* ] (\S+))", &name))
        (line[0] == '*' ? out_.workspace : out_.other_workspaces.emplace_back()) = name;
    if (!out_.environment.empty()) out_.other_workspaces.clear();
    return !out_.workspace.empty() ||
           give_up("the selected workspace does not exist; correct TF_WORKSPACE, or select another");
  }

  static bool plan(Planner& side, ProgramResult& result) {
    result.planned = side.plan();
    result.seconds = side.seconds;
    if (*result.planned) result.actions = count_actions(side.changes);
    return *result.planned;
  }

  bool plan_both() {
    bool planned = plan(ours_, out_.pravoc);
    while (adopt_settings()) planned = plan(ours_, out_.pravoc);
    if (planned) return check_coverage() && (plan(peer_, out_.peer) || give_up(peer_, ", but pravoc's plan succeeded"));
    if (doubts_dialect(ours_.messages))
      return give_up(ours_, "; name the program that manages this root, with -with=terraform or -with=tofu");
    if (hosted_.is_hosted)
      return give_up(
          ours_,
          fmt::format("; {} was not asked, since it may create a hosted workspace or lack its variables", peer_.name));
    if (plan(peer_, out_.peer)) return give_up(ours_, fmt::format(", but {}'s plan succeeded", peer_.name));
    give_up(ours_, ", and " + peer_.failure.reason);
    if (!peer_.failure.detail.empty()) out_.failure.detail += fmt::format("{}: {}", peer_.name, peer_.failure.detail);
    return false;
  }

  // Plans that leave out what was asked for, or start from different states, prove nothing.
  bool check_coverage() {
    constexpr std::pair<const char*, const char*> kReasons[] = {
        {"state-left-behind", "the backend lacks the state"},
        {"state-recovered",
         "only pravoc sees the changes of its interrupted apply; run `pravoc apply` before any other program"},
        {"(target|replace)-unmatched", "an address of -target or -replace matches nothing"}};
    for (const auto& [id, reason] : kReasons)
      if (RE2::PartialMatch(ours_.messages, fmt::format(R"(\[{}\])", id))) out_.failure = {reason, ours_.messages};
    return out_.failure.reason.empty();
  }

  bool compare_changes() {
    SteadyDifferences found{change_differences(peer_.changes, ours_.changes), {}};
    // Only another read can tell whether an object has changed, or the programs read it differently.
    if (!found.differences.empty() && !have_same_reads(peer_.changes, ours_.changes)) {
      const PlannedChanges earlier = ours_.changes;
      if (!plan(ours_, out_.pravoc)) return give_up(ours_, " when it was repeated");
      found = steady_differences(earlier, peer_.changes, ours_.changes);
    }
    out_.differences = std::move(found.differences);
    out_.unsteady = std::move(found.unsteady);
    name_deviations(out_.differences, {peer_.changes, ours_.changes, ours_.messages, request_.targets});
    out_.objects = (peer_.changes.objects.empty() ? peer_.changes.drift : peer_.changes.objects).size();
    out_.outputs = peer_.changes.outputs.size();
    out_.has_empty_state = !peer_.changes.has_stored_objects && !ours_.changes.has_stored_objects;
    return true;
  }

  std::optional<ApplyGraph> graph_of(Planner& side, const std::vector<SharedOperation>& operations) {
    const std::optional<std::string> text = side.graph();
    if (!text) {
      give_up(side);
      return std::nullopt;
    }
    auto graph = &side == &ours_ ? read_own_graph(*text) : read_peer_graph(*text, side.changes.objects);
    if (!graph) {
      give_up(fmt::format("{}'s graph has a dependency cycle", side.name));
      return std::nullopt;
    }
    for (const auto& [operation, verb] : operations)
      if (!graph->operations.contains(operation)) {
        if (&side == &peer_ && !request_.targets.empty())
          out_.failure.deviation =
              "a targeted apply of Terraform can skip a planned operation; pravoc performs all of them";
        give_up(fmt::format("{}'s graph lacks the {} of `{}`", side.name, verb, operation.object));
        return std::nullopt;
      }
    return graph;
  }

  void compare_order() {
    const std::vector<SharedOperation> operations = shared_operations(peer_.changes.objects, ours_.changes.objects);
    if (operations.size() > 1) {
      const std::optional<ApplyGraph> ours = graph_of(ours_, operations);
      const std::optional<ApplyGraph> peer = ours ? graph_of(peer_, operations) : std::nullopt;
      if (!peer) return;
      for (Difference& found : order_differences(operations, *peer, *ours))
        out_.differences.push_back(std::move(found));
    }
    out_.operations = operations.size();
  }

  const CompareRequest& request_;
  const std::atomic<int>& interrupts_;
  Planner peer_;
  Planner ours_;
  HostedInputs hosted_;
  MemoryFile hosted_file_;
  std::string own_messages_;  // of all plans so far
  RootComparison out_;
};

}  // namespace

RootComparison compare_root(const std::string& directory, const CompareRequest& request,
                            const std::atomic<int>& interrupts) {
  return RootComparer(directory, request, interrupts).run();
}

}  // namespace pravo::compare
