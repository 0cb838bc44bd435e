// The options of `check` that select the findings to report and their format.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/check/baseline.h"
#include "tools/driver/check/check_run.h"
#include "tools/pravoc/report/check_listing.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

struct CheckOutputFlags {
  std::string format = "text";
  std::optional<std::string> baseline;
  bool update_baseline = false;
};

class CheckOutput {
 public:
  CheckOutput(const CheckOutputFlags& flags, Session& session) : flags_(flags), session_(session) {}

  // Drops excluded roots, reads the baseline and sets the request's filter. `arguments` are the directories as typed.
  // False after an error.
  bool prepare(driver::CheckRequest& request, const std::vector<std::string>& arguments);
  // Updates and applies the baseline, and counts the suppressed findings.
  void suppress(driver::CheckResult& result);
  // Only applies the baseline. Thread safe.
  void drop_baselined(std::vector<driver::Finding>& findings) const {
    if (baseline_) baseline_->suppress(findings);
  }

  bool is_for_ci() const { return flags_.format != "text" && flags_.format != "json"; }
  void write_for_ci(const driver::CheckResult& result, Listing listing) const;

 private:
  const CheckOutputFlags& flags_;
  Session& session_;
  bool is_partial_ = false;  // only one environment is checked
  std::string first_argument_;
  std::optional<driver::Baseline> baseline_;
  std::mutex mutex_;
  std::map<std::string, std::vector<std::string>> suppressed_;  // by the directory of the root
};

}  // namespace pravo::cli
