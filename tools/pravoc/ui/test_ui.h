// What `pravoc test` tells as it goes, in Terraform's form: as text, or as JSON events.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/tftest/test_suite.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

class TestUi : public driver::TestObserver {
 public:
  // With DIR, before all else about a module.
  virtual void entered(const std::string& directory) = 0;
  // About no file or run.
  virtual void report(const Diagnostics& diags) = 0;
  virtual void found(const std::vector<driver::FileReport>& /*files*/) {}
  virtual void concluded(const std::vector<driver::FileReport>& files, driver::TestStatus status) = 0;
  // The end of `-cleanup`.
  virtual void note(std::string_view text) = 0;
};

std::unique_ptr<TestUi> make_text_test_ui(Session& session, const driver::Compilation& compilation, bool verbose);
std::unique_ptr<TestUi> make_json_test_ui(Session& session, const driver::Compilation& compilation, bool verbose);

struct RunCounts {
  size_t passed = 0;
  size_t failed = 0;
  size_t errored = 0;
  size_t skipped = 0;

  void add(const driver::FileReport& file);
  // "1 passed, 0 failed."
  std::string text() const;
};

// For people an error is a failure.
std::string_view status_word(driver::TestStatus status);
std::string_view interrupt_notice(int count);
// How to destroy what a clean-up has left.
std::string cleanup_advice(const driver::CleanupReport& cleanup);

// With the values of the assertions that failed.
std::string render_test_diagnostics(const driver::Compilation& compilation, const Terminal& terminal,
                                    const Diagnostics& diags, const std::vector<driver::AssertionValues>& failed = {});
// Null for any other diagnostic.
const driver::AssertionValues* values_of_assertion(const Diagnostic& diagnostic,
                                                   const std::vector<driver::AssertionValues>& failed);

}  // namespace pravo::cli
