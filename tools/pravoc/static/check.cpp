// `pravoc check [DIR...]`: everything that can be known without a provider, marks first.
#include <chrono>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/ScopeExit.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/repository.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/provider/schema_file.h"
#include "tools/driver/check/check_run.h"
#include "tools/driver/check/common_causes.h"
#include "tools/driver/check/downloaded_code.h"
#include "tools/driver/check/find_roots.h"
#include "tools/driver/check/gate.h"
#include "tools/driver/compile/installed_providers.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/environment_option.h"
#include "tools/pravoc/options/help_groups.h"
#include "tools/pravoc/report/check_output.h"
#include "tools/pravoc/report/check_report.h"
#include "tools/pravoc/report/fix_report.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/static/schema_loading.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

namespace {

struct CheckFlags {
  std::vector<std::string> directories;
  driver::RootOptions root;
  CheckOutputFlags output;
  FixFlags fix;
  bool json = false;
  Listing listing;
  std::string fail_on;
  bool no_tests = false;
  bool load_schemas = false;
  std::vector<std::string> schema_files;
};

bool read_schema_files(const CheckFlags& options, std::vector<std::shared_ptr<SchemaSource>>& out, Session& session) {
  for (const std::string& path : options.schema_files) {
    auto source = provider::read_schema_file(path);
    if (!source) {
      report_error(session, diag::UnusableInput.kind,
                   fmt::format("`{}` is not valid output of `providers schema -json`: {}", path, source.error()));
      return false;
    }
    out.push_back(std::move(*source));
  }
  return true;
}

// Empty if one of the directories has the environment.
std::string fault_of_environment(const std::vector<std::string>& directories, const std::string& name) {
  std::set<std::string> known;
  for (const std::string& directory : directories) {
    const auto root = driver::description_of(directory, name);
    // The check reports the errors of `pravoc.hcl`.
    if (driver::find_environment(*root, name) != nullptr || (root->has_diagnostics && root->environments.empty()))
      return {};
    for (const driver::RootEnvironment& one : root->choices_for(name))
      if (!one.name.empty()) known.insert(one.name);
    known.insert(root->patterns.begin(), root->patterns.end());
  }
  return driver::unknown_environment_text(name, known);
}

// Nothing after an error.
std::optional<driver::CheckRequest> make_check_request(const CheckFlags& flags, Session& session) {
  driver::CheckRequest request;
  request.root = flags.root;
  request.root.tests = !flags.no_tests;
  if (flags.output.format == "text" && !flags.json) request.root.fixes = driver::FixDetail::Migrations;
  if (!read_schema_files(flags, request.root.schemas, session)) return std::nullopt;
  request.roots = driver::find_roots(flags.directories);
  if (!request.roots.error.empty()) {
    report_error(session, diag::NothingToRun.kind, request.roots.error);
    return std::nullopt;
  }
  if (const std::string& name = flags.root.only_environment; !name.empty())
    if (std::string fault = fault_of_environment(request.roots.directories, name); !fault.empty()) {
      report_error(session, diag::EnvironmentNotSelected.kind, std::move(fault));
      return std::nullopt;
    }
  request.root.shares_tags = request.roots.from_pattern || request.roots.directories.size() > 1;
  request.excerpts = flags.json              ? driver::Excerpts::Lines
                     : flags.listing.compact ? driver::Excerpts::None
                                             : driver::Excerpts::FirstLine;
  return request;
}

void run_check(const CheckFlags& flags, Session& session) {
  const auto start = std::chrono::steady_clock::now();
  std::optional<driver::CheckRequest> request = make_check_request(flags, session);
  CheckOutput output(flags.output, session);
  if (!request || !output.prepare(*request, flags.directories)) return;
  std::optional<SchemaLoading> loading;
  if (flags.load_schemas) loading.emplace(request->roots.directories);
  FixReport fixes(flags.fix, session);
  if (!fixes.fix(*request, [&](std::vector<driver::Finding>& findings) { output.drop_baselined(findings); })) return;
  const auto report_fixes = llvm::make_scope_exit([&] { fixes.write(); });
  CheckReport report(session, flags.json);
  request->visit = [&](const driver::CheckedRoot& root) { report.add_proof(root); };
  request->link_states = true;

  driver::CheckResult result = driver::check_roots(*request);
  driver::report_unused_tags(request->root, result);
  for (driver::Finding& finding : result.findings)
    if (finding.kind == diag::NoConfiguration.kind) finding.help += "; `DIR/...` checks the directories below DIR";
  // Its errors keep a baseline from losing the findings that need a schema.
  if (loading) loading->add_findings(result);
  output.suppress(result);
  driver::merge_common_causes(result.findings, result.roots.size() > 1);
  driver::merge_downloaded_copies(result.findings);
  driver::set_gates(result, find_class(flags.fail_on));
  if (flags.listing.fails_any(result.findings)) session.exit_code = kError;
  if (flags.json) return report.write_json(result, flags.listing);
  if (output.is_for_ci()) {
    output.write_for_ci(result, flags.listing);
    return report.write_summary_as_log(result, flags.listing, std::chrono::steady_clock::now() - start);
  }
  report.write_text(result, flags.listing, std::chrono::steady_clock::now() - start);
}

}  // namespace

void add_check_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("check",
                                     "Check references, blocks and the flow of ephemeral and sensitive values, without "
                                     "providers, network access or credentials");
  auto options = std::make_shared<CheckFlags>();
  command->add_option(
      "DIR", options->directories,
      "Directories to check (default: the current directory); DIR/... selects every root module in and below DIR");
  command
      ->add_flag("--json", options->json,
                 "Print the result as JSON, in an extension of the format of `terraform validate -json`")
      ->group(kOutputOptions);
  auto* format = command->add_option("--format", options->output.format, "Output format (default: text)")
                     ->check(CLI::IsMember({"text", "json", "sarif", "github", "junit"}))
                     ->type_name("FORMAT")
                     ->group(kOutputOptions);
  command->add_option("--baseline", options->output.baseline, "Suppress the findings that are recorded in this file")
      ->type_name("FILE")
      ->group(kOutputOptions);
  command
      ->add_flag("--update-baseline", options->output.update_baseline,
                 "Record the current findings in the file of -baseline, and remove those that are fixed")
      ->group(kOutputOptions);
  command
      ->add_flag("--fix", options->fix.values,
                 "Apply the safe fixes; -fix=ID,... applies those of these diagnostics instead, even if not safe")
      ->group(kFixOptions);
  command
      ->add_option("--rotate", options->fix.rotate,
                   "Let -fix=secret-in-state give this generated secret a new value; may be repeated")
      ->type_name("ADDRESS")
      ->allow_extra_args(false)
      ->group(kFixOptions);
  command->add_flag("--diff", options->fix.diff, "Print what -fix would change, and write nothing")->group(kFixOptions);
  command->add_flag("--compact", options->listing.compact, "Print one line per diagnostic, for editors and scripts")
      ->group(kOutputOptions);
  command->add_flag("--all", options->listing.all, "List every finding; by default, advice is only counted")
      ->group(kOutputOptions);
  command
      ->add_flag("--as-module", options->root.as_module,
                 "Check the directories as modules that another configuration calls, not as root modules")
      ->group(kMainOptions);
  command
      ->add_flag("--prove", options->root.prove,
                 "List every location that each secret can reach, and the parties trusted with it")
      ->group(kMainOptions);
  command
      ->add_flag("--providers", options->root.ask_providers,
                 "Let the installed providers validate each instance; needs `init`, but no credentials")
      ->group(kMainOptions);
  command
      ->add_option("--fail-on", options->fail_on,
                   "Exit with an error if a finding has this class or an earlier one (default: mistake)")
      ->check(CLI::IsMember(std::vector<std::string>(kFindingClassNames.begin(), kFindingClassNames.end())))
      ->type_name("CLASS")
      ->group(kMainOptions);
  command->add_flag("--strict", options->listing.strict, "Exit with an error if there are warnings")
      ->group(kMainOptions);
  command
      ->add_option("--schemas", options->schema_files,
                   "Read provider schemas from this output file of `providers schema -json`; may be repeated")
      ->type_name("FILE")
      ->allow_extra_args(false);
  command->add_flag("--load-schemas", options->load_schemas,
                    "Let `terraform` or `tofu` print the schemas of the providers that it has installed, and keep them "
                    "for later checks and for the editor");
  command->add_flag("--no-tests", options->no_tests, "Do not read test files (*.tftest.hcl)");
  command->add_flag("--query", options->root.queries, "Also read query files (*.tfquery.hcl)");
  command
      ->add_option("--test-directory", options->root.test_directory,
                   "Additional directory to search for test files (default: tests)")
      ->type_name("DIR");
  add_environment_filter(*command, options->root.only_environment);
  add_tag_option(*command, options->root.tags);
  VariableOptions variables(*command);
  command->callback([options, variables, format, &session] {
    if (options->json && format->count() > 0 && options->output.format != "json")
      throw CLI::ValidationError("-json cannot be used with another -format");
    options->json = options->json || options->output.format == "json";
    if (options->fix.diff && (options->json || options->output.format != "text"))
      throw CLI::ValidationError("-diff needs `-format text`");
    if (options->fix.diff && options->output.update_baseline)
      throw CLI::ValidationError("-diff writes nothing, so it cannot be used with -update-baseline");
    if (options->root.ask_providers && !driver::has_own_init())
      throw CLI::ValidationError("-providers needs pravoc for Linux, or its container image");
    options->root.variables = variables.values();
    run_check(*options, session);
  });
}

}  // namespace pravo::cli
