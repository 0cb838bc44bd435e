#include "tools/pravoc/report/junit.h"

#include <map>
#include <string_view>

#include <fmt/format.h>

#include "runtime/support/visible.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

// XML 1.0 also forbids U+FFFE and U+FFFF, even as references.
std::string escape_junit_text(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (std::string_view("&<>\"").find(c) != std::string_view::npos)
      out += fmt::format("&#{};", static_cast<int>(c));
    else
      out += (c == '\xBE' || c == '\xBF') && out.ends_with("\xEF\xBF") ? '\xBD' : c;
  }
  return out;
}

std::string junit_attribute(std::string_view text) { return escape_junit_text(runtime::visible_line(text)); }

namespace {

struct JunitSuite {
  std::string cases;
  std::map<std::string, size_t> names;
  size_t tests = 0;
  size_t failures = 0;
};

// CI systems follow a test by its name, so the name has no line number, and they merge tests of one name.
void add_junit_case(const driver::Finding& finding, Listing listing, RepositoryPaths& paths, JunitSuite& suite) {
  const std::string& path = paths.of(finding);
  std::string name(diagnostic_id(finding.kind));
  if (!finding.identity.anchor.empty()) name += " in " + finding.identity.anchor;
  if (const size_t occurrence = ++suite.names[name]; occurrence > 1) name += fmt::format(" ({})", occurrence);
  suite.cases += fmt::format(R"(    <testcase name="{}" classname="{}")", junit_attribute(name), junit_attribute(path));
  std::string details = fmt::format("{}: {}", severity_word(finding.severity), finding_details(finding, paths));
  if (const driver::FindingLocation& at = finding.location; !at.path.empty()) {
    suite.cases += fmt::format(R"( file="{}" line="{}")", junit_attribute(path), at.begin.line);
    details = fmt::format("{}:{}:{}: {}", runtime::visible_line(path), at.begin.line, at.begin.column, details);
  }
  ++suite.tests;
  if (!listing.fails(finding)) {
    suite.cases += fmt::format(">\n      <system-out>{}</system-out>\n", escape_junit_text(details));
  } else {
    ++suite.failures;
    suite.cases +=
        fmt::format(">\n      <failure type=\"{}\" message=\"{}\">{}</failure>\n", severity_word(finding.severity),
                    junit_attribute(finding.message), escape_junit_text(details));
  }
  suite.cases += "    </testcase>\n";
}

}  // namespace

std::string render_junit(const std::vector<driver::Finding>& findings, Listing listing, RepositoryPaths& paths) {
  std::map<std::string, JunitSuite> suites;
  for (const driver::Finding& finding : findings) add_junit_case(finding, listing, paths, suites[paths.of(finding)]);
  // Jenkins rejects a report without tests.
  if (suites.empty()) suites["pravoc"] = {"    <testcase name=\"check\" classname=\"pravoc\"/>\n", {}, 1, 0};
  std::string body;
  size_t tests = 0;
  size_t failures = 0;
  for (const auto& [path, suite] : suites) {
    body += fmt::format("  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"0\">\n{}  </testsuite>\n",
                        junit_attribute(path), suite.tests, suite.failures, suite.cases);
    tests += suite.tests;
    failures += suite.failures;
  }
  return fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      "<testsuites name=\"pravoc\" tests=\"{}\" failures=\"{}\" errors=\"0\">\n{}</testsuites>\n",
      tests, failures, body);
}

}  // namespace pravo::cli
