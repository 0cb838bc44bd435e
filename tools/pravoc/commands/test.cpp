// `pravoc test`: runs the test files of a module.
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "frontend/terraform/load/files.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/file_io.h"
#include "tools/driver/run/provider_log.h"
#include "tools/pravoc/formats/junit_of_tests.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/process/host.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/process/secrecy.h"
#include "tools/pravoc/ui/tee_ui.h"
#include "tools/pravoc/ui/test_ui.h"

namespace pravo::cli {

namespace {

struct TestOptions : driver::TestSettings {
  bool json = false;
  bool verbose = false;
  std::string junit;
  std::string cloud_run;
};

// Empty if the options can be used.
std::string fault_of_test_options(const TestOptions& options) {
  if (!options.cloud_run.empty())
    return "`-cloud-run` needs HCP Terraform, which pravoc does not use; omit it to test locally";
  const std::string directory = load::join_path(".", options.test_directory);
  if (directory.starts_with('/') || directory == ".." || directory.starts_with("../"))
    return "`-test-directory` must be a relative path inside the configuration directory";
  return options.cleanup && !options.junit.empty() ? "`-cleanup` runs no tests, so it writes no `-junit-xml` report"
                                                   : "";
}

bool write_junit_report(const TestOptions& options, driver::TestSuite& suite, TestUi& ui) {
  runtime::WriteOptions how;
  how.new_mode = 0644;
  how.durable = false;
  runtime::FileError error;
  if (runtime::write_file_atomic(options.junit, render_test_junit(suite.files(), suite.compilation()), how, error))
    return true;
  Diagnostics diags;
  diags.emit({}, diag::OutputNotWritten, "JUnit report", error.what);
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

bool run_tests(const TestOptions& options, Session& session) {
  Diagnostics of_options;
  std::unique_ptr<provider::RunLog> log;
  if (const std::string fault = fault_of_test_options(options); !fault.empty())
    of_options.emit({}, diag::InvalidTestOption, fault);
  else
    log = driver::open_provider_log(Environment(), write_log_line, of_options);
  const InterruptWatch interrupts;
  const driver::TestSettings& settings = options;
  driver::TestSuite suite(settings, {process_host(session), log.get()});
  driver::Compilation& compilation = suite.compilation();
  std::unique_ptr<TestUi> ui =
      (options.json ? make_json_test_ui : make_text_test_ui)(session, compilation, options.verbose);
  if (session.json_into)
    ui = make_tee_ui(std::move(ui), make_json_test_ui(*session.json_into, compilation, options.verbose));
  if (!of_options.all().empty()) ui->report(of_options);
  if (of_options.has_errors()) return false;
  const bool prepared = compile_privately(compilation, [&] { return suite.prepare(); });
  compilation.diags.sort(compilation.sources);
  ui->report(compilation.diags);
  if (!prepared) return false;
  if (options.cleanup) return clean_up_tests(suite, *ui);
  ui->found(suite.files());
  const driver::TestStatus status = suite.run(*ui);
  ui->concluded(suite.files(), status);
  const bool reported = options.junit.empty() || write_junit_report(options, suite, *ui);
  return reported && status == driver::TestStatus::Pass;
}

}  // namespace

void add_test_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("test", "Run the test files (*.tftest.hcl) of a module");
  auto options = std::make_shared<TestOptions>();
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
  command->callback([options, variables, &session] {
    options->variables = variables.values();
    if (options->parallelism == 0) options->parallelism = driver::TestSettings().parallelism;
    if (!run_tests(*options, session)) session.exit_code = kError;
  });
}

}  // namespace pravo::cli
