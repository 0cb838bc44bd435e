#include "tools/driver/compare/planner.h"

#include <filesystem>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "tools/driver/compare/deviations.h"
#include "tools/driver/compare/peer_errors.h"

namespace pravo::compare {

namespace {

// The peer does not redact its log. The words of TF_CLI_ARGS are among the options already.
Environment child_environment(const Environment& environment) {
  std::vector<std::string> hidden;
  for (const char* entry : environment.entries())
    if (const std::string_view name = variable_name(entry);
        name.starts_with("TF_LOG") || name == "TF_TEMP_LOG_PATH" ||
        (name.starts_with("TF_CLI_ARGS") && name != "TF_CLI_ARGS_plan"))
      hidden.emplace_back(name);
  return environment.without(hidden);
}

}  // namespace

ChildResult Planner::run(const Words& arguments) const {
  Words command{program};
  const bool changes_directory = !request_.start_directory.empty();
  if (std::error_code ignored; changes_directory)
    command.push_back("-chdir=" + std::filesystem::absolute(directory_, ignored).string());
  llvm::append_range(command, arguments);
  return run_child(command, changes_directory ? request_.start_directory : directory_,
                   child_environment(request_.environment), variables, interrupts_);
}

bool Planner::plan() {
  failure = {};
  plan_ = MemoryFile();
  if (!plan_.valid()) return fail({"cannot create a file in memory"});
  Words arguments{"plan", "-no-color", "-input=false", "-out=" + plan_.path()};
  llvm::append_range(arguments, declared_values);
  if (!hosted_values.empty()) arguments.push_back(hosted_values);
  llvm::append_range(arguments, request_.variables);
  llvm::append_range(arguments, request_.shared_options);
  if (!is_peer()) llvm::append_range(arguments, request_.own_options);
  for (const std::string& address : confirmed) arguments.push_back("-allow-destroy=" + address);
  // A lock would hold up the team's remote runs.
  if (!hosted_values.empty()) arguments.emplace_back("-lock=false");
  const ChildResult result = run(arguments);
  messages = result.errors;
  if (result.exit_code == 1 && confirm_refused_destroys()) return plan();
  // TF_CLI_ARGS_plan may have -detailed-exitcode.
  if (result.exit_code != 0 && (result.exit_code != 2 || plan_.text().empty())) return fail(arguments, result);
  seconds = result.seconds;
  const std::optional<std::string> json = inspect({"show", "-json", plan_.path()});
  if (!json) return false;
  std::optional<PlannedChanges> read = read_planned_changes(*json);
  if (!read) return fail({fmt::format("{}'s `show -json` prints no plan in a known format", name)});
  changes = std::move(*read);
  return true;
}

// Nothing is applied, and a refused plan has no graph to compare. False if there is nothing new to confirm.
bool Planner::confirm_refused_destroys() {
  if (is_peer() || plan_.text().empty()) return false;
  const size_t known = confirmed.size();
  for (std::string& address : read_missing_confirmations(inspect({"show", "-json", plan_.path()}).value_or("")))
    confirmed.insert(std::move(address));
  return confirmed.size() > known;
}

std::optional<std::string> Planner::graph() {
  Words arguments{"graph", "-plan=" + plan_.path()};
  if (!is_peer()) arguments.emplace_back("-json");
  return inspect(std::move(arguments));
}

// Reading a plan needs variables if module sources or the encryption use them. Older releases refuse them.
std::optional<std::string> Planner::inspect(Words arguments) {
  ChildResult result = run(arguments);
  if (result.exit_code > 0 && (!request_.variables.empty() || !declared_values.empty())) {
    arguments.insert(arguments.begin() + 1, request_.variables.begin(), request_.variables.end());
    arguments.insert(arguments.begin() + 1, declared_values.begin(), declared_values.end());
    if (ChildResult again = run(arguments); again.exit_code == 0) result = std::move(again);
  }
  if (result.exit_code == 0) return std::move(result.output);
  fail(arguments, result);
  return std::nullopt;
}

bool Planner::fail(Failure why) {
  failure = std::move(why);
  return false;
}

bool Planner::fail(const Words& arguments, const ChildResult& result) {
  if (!result.failure.empty()) return fail({result.failure});
  const std::string reason =
      fmt::format("{}'s `{}` failed with exit code {}", name, arguments.front(), result.exit_code);
  if (is_peer()) return fail({reason, describe_peer_errors(result.errors, program, arguments, init_advice)});
  return fail({reason, result.errors, documented_refusal(result.errors)});
}

}  // namespace pravo::compare
