#include "tools/pravoc/ui/test_ui.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/testing.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/fix/line_diff.h"
#include "tools/pravoc/report/render_text.h"
#include "tools/pravoc/report/terraform_titles.h"

namespace pravo::cli {

namespace {

using driver::TestStatus;

// A whole resource may have hundreds of lines. The JSON events have all of them.
constexpr size_t kMostValueLines = 40;

std::string value_remark(const Terminal& terminal, std::string_view gutter, std::string_view label,
                         std::string_view text) {
  std::string out =
      fmt::format("{} {} {}: ", gutter, terminal.paint(Style::Place, "="), terminal.paint(Style::Note, label));
  const std::vector<std::string_view> lines = driver::lines_with_endings(text);
  for (size_t i = 0; i < lines.size(); ++i) {
    if (i > 0) out += fmt::format("{}     ", gutter);
    if (i == kMostValueLines) return out + fmt::format("... and {} more lines\n", lines.size() - i);
    out += printable(lines[i].substr(0, lines[i].find('\n'))) + "\n";
  }
  return out;
}

std::string render_assertion_values(const Terminal& terminal, std::string_view gutter,
                                    const driver::AssertionValues& values) {
  std::string out;
  for (const auto& [name, text] : values.references)
    out += value_remark(terminal, gutter, "value", fmt::format("`{}` is {}", name, text));
  if (!values.compared) return out;
  const std::string left = values.compared->first + "\n";
  const std::string right = values.compared->second + "\n";
  if (std::ranges::count(left, '\n') == 1 || std::ranges::count(right, '\n') == 1 || left == right)
    return out + value_remark(terminal, gutter, "left", left) + value_remark(terminal, gutter, "right", right);
  const std::string diff = driver::unified_diff("", {left}, {right});
  return out + value_remark(terminal, gutter, "diff", "- left, + right" + diff.substr(diff.find("\n@@")));
}

}  // namespace

void RunCounts::add(const driver::FileReport& file) {
  for (const driver::RunReport& run : file.runs) {
    passed += run.status == TestStatus::Pass ? 1 : 0;
    failed += run.status == TestStatus::Fail ? 1 : 0;
    errored += run.status == TestStatus::Error ? 1 : 0;
    skipped += run.status == TestStatus::Skip ? 1 : 0;
  }
}

std::string RunCounts::text() const {
  return fmt::format("{} passed, {} failed{}.", passed, failed + errored,
                     skipped == 0 ? "" : fmt::format(", {} skipped", skipped));
}

std::string_view status_word(TestStatus status) {
  switch (status) {
    case TestStatus::Pending:
      return "pending";
    case TestStatus::Skip:
      return "skip";
    case TestStatus::Pass:
      return "pass";
    case TestStatus::Fail:
    case TestStatus::Error:
      return "fail";
  }
  PRAVOC_UNREACHABLE();
}

std::string_view interrupt_notice(int count) {
  return count == 1
             ? "Interrupt received. Waiting for running operations, then destroying what the tests have created. "
               "Interrupt again to stop without cleaning up."
             : "Two interrupts received. Stopping without cleaning up; `pravoc test -cleanup` destroys what is "
               "left.";
}

std::string cleanup_advice(const driver::CleanupReport& cleanup) {
  if (cleanup.state_file.empty()) return "No file records them, so they need to be deleted manually.";
  return fmt::format("They are recorded in `{}`. To destroy them, run `pravoc test -cleanup` with the same variables.",
                     printable(cleanup.state_file));
}

const driver::AssertionValues* values_of_assertion(const Diagnostic& diagnostic,
                                                   const std::vector<driver::AssertionValues>& failed) {
  if (diagnostic.kind != diag::AssertionFailed.kind) return nullptr;
  const auto found = std::ranges::find(failed, diagnostic.range, &driver::AssertionValues::condition);
  return found == failed.end() ? nullptr : &*found;
}

std::string render_test_diagnostics(const driver::Compilation& compilation, const Terminal& terminal,
                                    const Diagnostics& diags, const std::vector<driver::AssertionValues>& failed) {
  const RenderContext context{compilation.sources, compilation.prefix, terminal};
  std::vector<Diagnostic> told = driver::join_repetitions(diags);
  std::erase_if(told, [](const Diagnostic& diagnostic) { return is_lint(diagnostic.kind); });
  add_terraform_titles(told);
  std::string out;
  for (const Diagnostic& diagnostic : told) {
    out += "\n" + render_text(context, diagnostic);
    if (const driver::AssertionValues* values = values_of_assertion(diagnostic, failed)) {
      const uint32_t line = compilation.sources.position(diagnostic.range.file, diagnostic.range.begin).line;
      out += render_assertion_values(terminal, std::string(std::to_string(line).size(), ' '), *values);
    }
  }
  return out;
}

}  // namespace pravo::cli
