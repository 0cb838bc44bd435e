#include "tools/pravoc/formats/junit_of_tests.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/support/utc.h"
#include "tools/driver/compile/secret_text.h"
#include "tools/pravoc/report/junit.h"
#include "tools/pravoc/ui/test_ui.h"

namespace pravo::cli {

namespace {

class TestJunitWriter {
 public:
  explicit TestJunitWriter(const driver::Compilation& compilation) : compilation_(compilation) {}

  std::string suite(const driver::FileReport& file) const {
    RunCounts counts;
    counts.add(file);
    std::string body;
    for (const driver::RunReport& run : file.runs) body += test_case(file, run);
    std::string problems = render_test_diagnostics(compilation_, plain_, file.diags);
    bool unclean = false;
    for (const driver::CleanupReport& cleanup : file.cleanups) {
      unclean = unclean || cleanup.diags.has_errors() || !cleanup.left.empty();
      problems += render_test_diagnostics(compilation_, plain_, cleanup.diags);
      for (const driver::CleanupReport::Object& object : cleanup.left)
        problems += fmt::format("Not destroyed: {}\n", printable(object.address));
      if (!cleanup.left.empty()) problems += cleanup_advice(cleanup) + "\n";
    }
    // CI systems judge by test cases, so an error outside the runs needs one of its own.
    const size_t extra = unclean || file.diags.has_errors() ? 1 : 0;
    if (extra > 0)
      body += fmt::format(
          "    <testcase name=\"{}\" classname=\"{}\">\n      <error message=\"{}\">{}</error>\n    </testcase>\n",
          unclean ? "(clean-up)" : "(file)", junit_attribute(file.name),
          unclean ? "The clean-up failed" : "Encountered an error", escaped(problems));
    if (!problems.empty()) body += fmt::format("    <system-err>{}</system-err>\n", escaped(problems));
    // A run that never got its turn must not look as if it had passed.
    return fmt::format(
        "  <testsuite name=\"{}\" tests=\"{}\" skipped=\"{}\" failures=\"{}\" errors=\"{}\">\n{}  </testsuite>\n",
        junit_attribute(file.name), file.runs.size() + extra,
        file.runs.size() - counts.passed - counts.failed - counts.errored, counts.failed, counts.errored + extra, body);
  }

 private:
  std::string escaped(const std::string& text) const { return escape_junit_text(plain_.escaped(text)); }

  static std::string_view why_skipped(const driver::FileReport& file) {
    if (file.interrupted || file.status == driver::TestStatus::Pending) return "an interrupt";
    const bool after_error = std::ranges::count(file.runs, driver::TestStatus::Error, &driver::RunReport::status) > 0;
    return after_error ? "a previous testcase error" : "file-level errors";
  }

  std::string failure_message(const driver::RunReport& run) const {
    if (run.failed.empty()) return "An expected failure did not occur";
    return fmt::format("{} of {} assertions failed{}: {}", run.failed.size(), run.assertions,
                       run.failed.size() > 1 ? ", including" : "",
                       driver::SecretText(compilation_.sources).shown(run.failed.front().message));
  }

  std::string test_case(const driver::FileReport& file, const driver::RunReport& run) const {
    std::string out =
        fmt::format(R"(    <testcase name="{}" classname="{}")", junit_attribute(run.name), junit_attribute(file.name));
    if (run.started)
      out += fmt::format(R"( time="{:.6f}" timestamp="{}")", std::chrono::duration<double>(run.elapsed).count(),
                         runtime::format_utc(*run.started));
    const std::string details = escaped(render_test_diagnostics(compilation_, plain_, run.diags, run.failed));
    std::string inner;
    switch (run.status) {
      case driver::TestStatus::Pending:
      case driver::TestStatus::Skip:
        inner = fmt::format(R"(<skipped message="Testcase skipped due to {}"/>)", why_skipped(file));
        break;
      case driver::TestStatus::Pass:
        if (details.empty()) return out + "/>\n";
        inner = fmt::format("<system-err>{}</system-err>", details);
        break;
      case driver::TestStatus::Fail:
        inner = fmt::format(R"(<failure message="{}">{}</failure>)", junit_attribute(failure_message(run)), details);
        break;
      case driver::TestStatus::Error:
        inner = fmt::format(R"(<error message="Encountered an error">{}</error>)", details);
        break;
    }
    return fmt::format("{}>\n      {}\n    </testcase>\n", out, inner);
  }

  const driver::Compilation& compilation_;
  const Terminal plain_{stderr, true};
};

}  // namespace

std::string render_test_suites(const std::vector<driver::FileReport>& files, const driver::Compilation& compilation) {
  const TestJunitWriter writer(compilation);
  std::string body;
  for (const driver::FileReport& file : files) body += writer.suite(file);
  return body;
}

std::string render_test_junit(const std::string& suites) {
  return fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n{}</testsuites>\n", suites);
}

}  // namespace pravo::cli
