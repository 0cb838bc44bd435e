// The options -fix, -rotate and -diff of `check`.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/driver/fix/fix_plan.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

struct FixFlags {
  std::vector<std::string> values;  // of each -fix: "true", "false", or ids with commas between them
  std::vector<std::string> rotate;
  bool diff = false;
};

// Fixes files before the check that is reported, and tells of it afterwards, where it is not buried under findings.
class FixReport {
 public:
  FixReport(const FixFlags& flags, Session& session) : flags_(flags), session_(session) {}

  // Does nothing without the options. False after an error.
  bool fix(const driver::CheckRequest& check, std::function<void(std::vector<driver::Finding>&)> suppress);
  void write() const;

 private:
  void select(driver::FixRequest& request) const;
  bool fail(const std::string& problem) const;

  const FixFlags& flags_;
  Session& session_;
  bool has_run_ = false;
  driver::FixPlan plan_;
};

}  // namespace pravo::cli
