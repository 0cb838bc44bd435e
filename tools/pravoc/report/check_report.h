// The text and JSON output of `pravoc check`.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <string>

#include "tools/driver/check/check_run.h"
#include "tools/pravoc/report/check_listing.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

class CheckReport {
 public:
  CheckReport(Session& session, bool json) : out_(session.out()), err_(session.err()), json_(json) {}

  // Renders the result of `-prove`, which needs the compilation. Thread safe.
  void add_proof(const driver::CheckedRoot& root);

  // Findings go to standard error; proofs and the summary go to standard output.
  void write_text(const driver::CheckResult& result, Listing listing, std::chrono::duration<double> elapsed) const;
  // The summary alone, on standard error, for formats that take standard output.
  void write_summary_as_log(const driver::CheckResult& result, Listing listing,
                            std::chrono::duration<double> elapsed) const;
  // docs/reference/check.schema.json describes it.
  void write_json(const driver::CheckResult& result, Listing listing) const;

 private:
  const Terminal& out_;
  const Terminal& err_;
  bool json_;
  std::mutex mutex_;
  std::map<std::string, std::string> proofs_;  // by directory: text, or a JSON array
};

}  // namespace pravo::cli
