// Progress goes to standard output and diagnostics to standard error.
#include <fmt/format.h>

#include "runtime/show/published_state.h"
#include "runtime/show/show.h"
#include "tools/pravoc/ui/test_ui.h"

namespace pravo::cli {

namespace {

class TextTestUi : public TestUi {
 public:
  TextTestUi(Session& session, const driver::Compilation& compilation, bool verbose)
      : out_(session.out()), err_(session.err()), compilation_(compilation), verbose_(verbose) {}

  void report(const Diagnostics& diags) override { report(diags, {}); }
  void entered(const std::string& directory) override { out_.write(fmt::format("Module {}:\n", printable(directory))); }
  void note(std::string_view text) override { out_.write(fmt::format("{}\n", text)); }
  void interrupted(int count) override { err_.write(fmt::format("\n{}\n\n", err_.wrap(interrupt_notice(count)))); }

  void file_started(const driver::FileReport& file) override {
    file_line(file, out_.paint(Style::Faint, "in progress"));
  }
  void teardown_started(const driver::FileReport& file) override {
    file_line(file, out_.paint(Style::Faint, "tearing down"));
  }
  void file_finished(const driver::FileReport& file) override {
    file_line(file, painted(file.status));
    report(file.diags);
  }

  void run_started(const driver::FileReport& /*file*/, const driver::RunReport& /*run*/) override {}
  void cleanup_started(const driver::FileReport& /*file*/, const driver::RunReport& /*run*/) override {}
  void still_running(const driver::FileReport& /*file*/, const driver::RunReport& /*run*/, bool /*cleanup*/,
                     std::chrono::steady_clock::duration /*elapsed*/) override {}

  void run_finished(const driver::FileReport& /*file*/, const driver::RunReport& run,
                    const driver::RunProducts& products) override {
    out_.write(fmt::format("  run \"{}\"... {}\n", printable(run.name), painted(run.status)));
    if (verbose_ && (products.plan != nullptr || products.state != nullptr)) show(products);
    report(run.diags, run.failed);
  }

  void cleanup_finished(const driver::CleanupReport& cleanup) override {
    const std::string where = printable(fmt::format("{}/{}", cleanup.file, cleanup.run));
    if (cleanup.diags.has_errors() && !cleanup.run.empty())
      err_.write(fmt::format("pravoc encountered an error destroying resources created while executing {}.\n", where));
    report(cleanup.diags);
    if (cleanup.left.empty()) return;
    std::string text = fmt::format("pravoc left the following resources in state after executing {}:\n", where);
    for (const driver::CleanupReport::Object& object : cleanup.left)
      text += fmt::format("  - {}{}\n", printable(object.address),
                          object.deposed.empty() ? "" : fmt::format(" (deposed {})", object.deposed));
    err_.write(text + err_.wrap(cleanup_advice(cleanup)) + "\n\n");
  }

  void concluded(const std::vector<driver::FileReport>& files, driver::TestStatus status) override {
    RunCounts counts;
    for (const driver::FileReport& file : files) counts.add(file);
    const bool passed = status == driver::TestStatus::Pass;
    out_.write(fmt::format(
        "\n{} {}\n", out_.paint(passed ? Style::Add : Style::Error, passed ? "Success!" : "Failure!"), counts.text()));
  }

 private:
  std::string painted(driver::TestStatus status) const {
    const Style style = status > driver::TestStatus::Pass    ? Style::Error
                        : status == driver::TestStatus::Pass ? Style::Add
                                                             : Style::Faint;
    return out_.paint(style, status_word(status));
  }

  void file_line(const driver::FileReport& file, const std::string& progress) {
    out_.write(fmt::format("{}... {}\n", printable(file.name), progress));
  }

  void report(const Diagnostics& diags, const std::vector<driver::AssertionValues>& failed) {
    if (diags.empty()) return;
    const std::string text = render_test_diagnostics(compilation_, err_, diags, failed);
    if (!text.empty()) err_.write(text + "\n");
  }

  static runtime::State shown_state(const runtime::State& state, runtime::RegistrySchemas& schemas) {
    runtime::State out = state.clone();
    runtime::withhold_secrets(out, &schemas);
    return out;
  }

  void show(const driver::RunProducts& products) {
    runtime::RegistrySchemas schemas(*products.providers);
    const runtime::RenderOptions options{out_.color(), out_.width(), &schemas};
    std::string text;
    if (products.plan != nullptr)
      runtime::render_plan({*products.plan, runtime::View::Review}, options,
                           [&](std::string_view part) { text += part; });
    else
      text = runtime::render_state(shown_state(*products.state, schemas), schemas, options);
    products.secrets->hide(text);
    out_.write(fmt::format("{}{}\n", text.starts_with('\n') ? "" : "\n", text));
  }

  Terminal& out_;
  Terminal& err_;
  const driver::Compilation& compilation_;
  const bool verbose_;
};

}  // namespace

std::unique_ptr<TestUi> make_text_test_ui(Session& session, const driver::Compilation& compilation, bool verbose) {
  return std::make_unique<TextTestUi>(session, compilation, verbose);
}

}  // namespace pravo::cli
