// `pravoc compare [-with=PROGRAM] [DIR...]`: do Terraform and pravoc plan the same?
#include "tools/pravoc/commands/compare.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/visible.h"
#include "tools/driver/compare/child.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/formats/compare_output.h"
#include "tools/pravoc/options/environment_option.h"
#include "tools/pravoc/options/help_groups.h"
#include "tools/pravoc/process/bundle.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/run_options/run_flags.h"
#include "tools/pravoc/run_options/target_files.h"

namespace pravo::cli {

namespace {

struct CompareOptions : RunOptions {
  std::string peer;
  std::vector<std::string> directories;
  std::vector<RunFlag> flags;
};

std::vector<std::string> given_options(const CompareOptions& options, Forwarding forwarding) {
  std::vector<std::string> out;
  for (const RunFlag& flag : options.flags)
    for (const std::string& value : flag.option->results())
      if (flag.forwarding == forwarding) out.push_back(fmt::format("-{}={}", flag.option->get_single_name(), value));
  return out;
}

// A pipe can be read only once, so the programs get a copy.
std::string variable_argument(const frontend::VarArgument& argument, std::vector<compare::MemoryFile>& copies) {
  if (!argument.is_file) return "-var=" + argument.text;
  const bool is_descriptor = argument.text.starts_with("/dev/fd/") || argument.text == "/dev/stdin";
  if (!is_descriptor && !runtime::is_special_file(argument.text)) return "-var-file=" + argument.text;
  const auto text = runtime::read_file(argument.text);
  if (!text) throw CLI::ValidationError(fmt::format("cannot read `{}`", printable(argument.text)));
  return "-var-file=" + copies.emplace_back(*text).path();
}

compare::CompareRequest make_compare_request(const CompareOptions& options, std::vector<compare::MemoryFile>& copies) {
  compare::CompareRequest request;
  std::error_code ignored;
  request.pravoc = own_executable();
  if (original_directory({}) != logical_directory({})) request.start_directory = original_directory({});
  request.peer = options.peer;
  if (request.peer.find('/') != std::string::npos)
    request.peer = std::filesystem::absolute(resolve_before_chdir({}, request.peer), ignored);
  for (const frontend::VarArgument& argument : options.variables)
    request.variables.push_back(variable_argument(argument, copies));
  request.own_options = given_options(options, Forwarding::ToPravoc);
  request.shared_options = given_options(options, Forwarding::ToBoth);
  if (!options.lock) request.shared_options.emplace_back("-lock=false");
  // With the addresses of -target-file, which Terraform lacks.
  for (const std::string& address : options.targets) request.shared_options.push_back("-target=" + address);
  for (const std::string& address : options.excludes) request.shared_options.push_back("-exclude=" + address);
  if (!options.destroy) request.targets = options.targets;
  return request;
}

// Each root with the name of each of its environments that `-environment` allows.
std::vector<std::pair<std::string, std::string>> compared_environments(const std::vector<std::string>& roots,
                                                                       const std::vector<std::string>& arguments) {
  const std::string name = Environment().get(driver::kEnvironmentVariable);
  std::vector<std::pair<std::string, std::string>> out;
  for (const std::string& directory : roots) {
    const driver::RootDescription root = *driver::description_of(directory, name);
    if (root.is_excluded && !arguments.empty() && std::ranges::count(arguments, directory) == 0) continue;
    if (root.choices_for(name).empty() && (name.empty() || !root.has_names())) out.emplace_back(directory, "");
    for (const driver::RootEnvironment& one : root.choices_for(name))
      if (one.is_selected_by(name)) out.emplace_back(directory, one.name);
  }
  // The first root then reports the unknown name.
  if (!name.empty() && !roots.empty() && std::ranges::none_of(out, [&](const auto& one) { return one.second == name; }))
    return {{roots.front(), name}};
  return out;
}

void run_compare(const CompareOptions& options, Session& session) {
  std::vector<compare::MemoryFile> copies;
  const compare::CompareRequest request = make_compare_request(options, copies);
  const compare::ComparedRoots selection = compare::select_roots(options.directories);
  const InterruptWatch interrupts;
  RootComparisons results;
  for (const auto& [directory, environment] : compared_environments(selection.roots, options.directories)) {
    set_environment_option(environment);
    results.push_back(compare::compare_root(directory, request, interrupts.count()));
    if (options.json) continue;
    session.out().write(comparison_text(results.back()));
    std::fflush(stdout);
  }
  session.out().write(options.json ? comparison_json(results, selection) : comparison_summary(results, selection));
  if (!options.json && !selection.error.empty()) {
    Diagnostics diags;
    diags.emit({}, diag::NothingToRun, selection.error);
    report_faults(session, diags);
  }
  using Verdict = compare::RootComparison::Verdict;
  const Verdict verdict = overall_verdict(results);
  session.exit_code = verdict == Verdict::Equal ? kOk : verdict == Verdict::Different ? kChanges : kError;
}

}  // namespace

void add_compare_command(CLI::App& app, Session& session) {
  auto* command =
      app.add_subcommand("compare", "Plan with Terraform or OpenTofu and with pravoc, and report differences");
  command->footer("Exit codes: 0 equal, 2 different, 1 not compared. Nothing is applied, and no state is written.");
  auto options = std::make_shared<CompareOptions>();
  command->add_option("DIR", options->directories,
                      "Initialized roots (default: .); DIR/... selects every root in and below DIR");
  command->add_option("--with", options->peer, "The program to compare with (default: `terraform` or `tofu`)")
      ->type_name("PROGRAM")
      ->group(kMainOptions);
  const VariableOptions variables(*command);
  for (const RunFlag& flag : add_run_flags(*command, RunCommand::Plan, *options))
    if (flag.forwarding == Forwarding::Refused)
      command->remove_option(flag.option);
    else
      options->flags.push_back(flag);
  command->get_option("--json")->description("Print the result as JSON");
  for (const char* name : {"--detailed-exitcode", "--input"}) command->get_option(name)->group(kHiddenOptions);
  command->callback([options, variables, &session] {
    refuse_contradictions(RunCommand::Plan, *options);
    options->variables = variables.values();
    read_target_files(*options);
    run_compare(*options, session);
  });
}

}  // namespace pravo::cli
