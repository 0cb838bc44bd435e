// `pravoc test`: runs the test files of a module.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/diagnostics/repository.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/testing.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/run/input_names.h"
#include "tools/driver/run/provider_log.h"
#include "tools/driver/tftest/find_modules.h"
#include "tools/pravoc/formats/junit_of_tests.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/directory_arguments.h"
#include "tools/pravoc/process/host.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/process/secrecy.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/ui/tee_ui.h"
#include "tools/pravoc/ui/test_ui.h"

namespace pravo::cli {

namespace {

struct TestOptions : driver::TestSettings {
  std::vector<std::string> directories;
  bool json = false;
  std::string junit;
  std::string cloud_run;
  std::string environment;
};

// What the modules of one command have produced so far.
struct TestTotals {
  std::string junit_suites;
  size_t files = 0;
};

// Otherwise the tests that were meant would not run, and the command would pass.
bool finds_test_directory(const TestOptions& options, const std::vector<std::string>& modules) {
  return options.test_directory == driver::TestSettings().test_directory ||
         std::ranges::any_of(modules, [&](const std::string& module) {
           return load::file_kind(load::join_path(module, options.test_directory)) == load::FileKind::Directory;
         });
}

constexpr std::string_view kNoTestDirectory = "`-test-directory` names no directory; its path starts in the module";

// Empty if the options can be used.
std::string fault_of_test_options(const TestOptions& options) {
  if (!options.cloud_run.empty())
    return "`-cloud-run` needs HCP Terraform, which pravoc does not use; omit it to test locally";
  if (!options.environment.empty())
    return "a test has its own state, so it takes no `-environment`; pass values with `-var-file`";
  if (driver::is_existing_input(options.junit)) return "`-junit-xml` would overwrite a configuration or state file";
  const std::string directory = load::join_path(".", options.test_directory);
  if (directory.starts_with('/') || directory == ".." || directory.starts_with("../"))
    return "`-test-directory` must be a relative path inside the configuration directory";
  if (options.directories.empty() && !finds_test_directory(options, {"."})) return std::string(kNoTestDirectory);
  return options.cleanup && !options.junit.empty() ? "`-cleanup` runs no tests, so it writes no `-junit-xml` report"
                                                   : "";
}

// `suites` has the results of earlier modules, and gets these.
bool write_junit_report(const TestOptions& options, const std::string& directory, std::vector<driver::FileReport> files,
                        const driver::Compilation& compilation, std::string& suites, TestUi& ui) {
  if (options.junit.empty()) return true;
  for (driver::FileReport& file : files) file.name = load::join_path(directory, file.name);
  suites += render_test_suites(files, compilation);
  runtime::WriteOptions how;
  how.new_mode = 0644;
  how.durable = false;
  const auto written = runtime::write_file_atomic(options.junit, render_test_junit(suites), how);
  if (written) return true;
  Diagnostics diags;
  diags.emit({}, diag::OutputNotWritten, "JUnit report", written.error().what);
  ui.report(diags);
  return false;
}

bool clean_up_tests(driver::TestSuite& suite, TestUi& ui) {
  driver::TestStatus status = driver::TestStatus::Pending;
  const size_t count = suite.clean_up(ui, status);
  if (status != driver::TestStatus::Pass) return false;
  ui.note(count == 0 ? "Nothing to clean up." : fmt::format("Cleaned up {} state{}.", count, count == 1 ? "" : "s"));
  return true;
}

bool test_module(const TestOptions& options, const std::string& directory, const driver::Host& host, TestTotals& totals,
                 Session& session) {
  Diagnostics of_options;
  std::unique_ptr<provider::RunLog> log;
  if (const std::string fault = fault_of_test_options(options); !fault.empty())
    of_options.emit({}, diag::InvalidTestOption, fault);
  else
    log = driver::open_provider_log(Environment(), write_log_line, of_options);
  const driver::TestSettings& settings = options;
  driver::TestSuite suite(settings, {host, log.get()});
  driver::Compilation& compilation = suite.compilation();
  std::unique_ptr<TestUi> ui =
      (options.json ? make_json_test_ui : make_text_test_ui)(session, compilation, options.verbose);
  if (session.json_into)
    ui = make_tee_ui(std::move(ui), make_json_test_ui(*session.json_into, compilation, options.verbose));
  if (!options.directories.empty() && !of_options.has_errors()) ui->entered(directory);
  if (!of_options.all().empty()) ui->report(of_options);
  if (of_options.has_errors()) return false;
  const bool prepared = compile_privately(compilation, [&] { return suite.prepare(); });
  compilation.diags.sort(compilation.sources);
  ui->report(compilation.diags);
  // The report of the other modules must not look like a success.
  if (!prepared && !options.directories.empty())
    write_junit_report(options, directory, {{".", driver::TestStatus::Error, {}, compilation.diags, {}}}, compilation,
                       totals.junit_suites, *ui);
  if (!prepared) return false;
  if (options.cleanup) return clean_up_tests(suite, *ui);
  totals.files += suite.files().size();
  ui->found(suite.files());
  const driver::TestStatus status = suite.run(*ui);
  ui->concluded(suite.files(), status);
  const bool reported = write_junit_report(options, directory, suite.files(), compilation, totals.junit_suites, *ui);
  return reported && status == driver::TestStatus::Pass;
}

void test_modules(const TestOptions& options, Session& session) {
  const driver::TestedModules found = driver::find_tested_modules(options.directories, options.test_directory);
  for (const std::string& stray : found.strays)
    session.err().write(fmt::format(
        "warning: skipped the test files in `{}`; name their module, and their directory with -test-directory\n",
        printable(stray)));
  if (!found.error.empty()) return report_error(session, diag::NothingToRun.kind, found.error);
  if (!found.directories.empty() && !finds_test_directory(options, found.directories))
    return report_error(session, diag::InvalidTestOption.kind, std::string(kNoTestDirectory));
  const auto has_file = [](const std::string& directory, const std::string& filter) {
    return load::file_kind(load::join_path(directory, filter)) == load::FileKind::Regular;
  };
  for (const std::string& filter : options.filters)
    if (std::ranges::none_of(found.directories, [&](const std::string& one) { return has_file(one, filter); }))
      return report_error(session, diag::TestFilterUnmatched.kind,
                          fmt::format("no test file is named `{}`; its path starts in the module", printable(filter)));
  // A copy, because each module erases its ephemeral inputs from the environment of the process.
  const Environment original = driver::in_root(Environment(), ".", "");
  driver::Host host = process_host(session);
  TestTotals totals;
  std::vector<std::string> failed;
  for (const std::string& directory : found.directories) {
    if (interrupt_count() > 0) {
      report_error(session, diag::Interrupted.kind,
                   fmt::format("interrupted before the tests of `{}`", printable(directory)));
      break;
    }
    TestOptions own = options;
    std::erase_if(own.filters, [&](const std::string& filter) { return !has_file(directory, filter); });
    if (own.filters.empty() && !options.filters.empty()) continue;
    host.environment = driver::in_root(original, directory, "");
    if (!test_module(own, directory, host, totals, session)) failed.push_back(printable(directory));
    if (!options.json) session.out().write("\n");
  }
  if (!failed.empty())
    report_error(session, diag::RootsFailed.kind,
                 fmt::format("`test` failed in `{0}`; add the directory to any command above, as in `pravoc init {1}` "
                             "or `pravoc test -cleanup {1}`",
                             fmt::join(failed, "`, `"), runtime::shell_word(failed.front())));
  else if (totals.files == 0 && !options.cleanup && interrupt_count() == 0)
    report_error(session, diag::NothingToRun.kind, "no test file was found; `DIR/...` also searches below DIR");
}

void run_tests(const TestOptions& options, Session& session) {
  const InterruptWatch interrupts;
  // Invalid options are reported once, before anything runs.
  if (!options.directories.empty() && fault_of_test_options(options).empty()) return test_modules(options, session);
  if (TestTotals totals; !test_module(options, ".", process_host(session), totals, session)) session.exit_code = kError;
}

}  // namespace

void add_test_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("test", "Run the test files (*.tftest.hcl) of a module");
  auto options = std::make_shared<TestOptions>();
  add_directory_arguments(*command, options->directories, "module with tests");
  command->add_option("--filter", options->filters, "Run only this test file; repeatable")
      ->type_name("FILE")
      ->allow_extra_args(false);
  command
      ->add_option("--test-directory", options->test_directory,
                   "Additional directory to search for test files (default: tests)")
      ->type_name("DIR");
  const VariableOptions variables(*command);
  command->add_flag("--verbose", options->verbose, "Print the plan or the state of each run");
  command->add_flag("--json", options->json, "Print the events of `terraform test -json`, one on each line");
  command->add_option("--junit-xml", options->junit, "Also write the results to this file as JUnit XML")
      ->type_name("FILE");
  command
      ->add_option("--parallelism", options->parallelism,
                   "Maximum number of concurrent operations in a run, and of parallel runs")
      ->check(CLI::Range(0U, 10000U))
      ->type_name("N")
      ->capture_default_str();
  command->add_flag("--cleanup", options->cleanup, "Run no tests; destroy the objects that earlier tests left behind");
  command->add_option("--cloud-run", options->cloud_run)->group("");
  command->add_option("--environment", options->environment)->group("");
  command->callback([options, variables, &session] {
    options->variables = variables.values();
    if (options->parallelism == 0) options->parallelism = driver::TestSettings().parallelism;
    run_tests(*options, session);
  });
}

}  // namespace pravo::cli
