// Matches the `expect_failures` of a run with the conditions that failed.
#pragma once

#include <string>
#include <vector>

#include "frontend/terraform/load/test_file.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

struct ExpectedFailure {
  std::string address;  // without a key, a resource stands for all of its instances
  SourceRange range;
};

std::vector<ExpectedFailure> expected_failures(const SourceManager& sources, const load::TestRun& run);

// Whether a diagnostic reports a condition of that object as failed.
bool is_failure_of(const Diagnostic& diagnostic, const ExpectedFailure& expected);

// Adds the diagnostics that were not expected to `out`, a failed check as an error. Returns the expected failures that
// did not occur.
std::vector<ExpectedFailure> drop_expected(const Diagnostics& diags, const std::vector<ExpectedFailure>& expected,
                                           Diagnostics& out);

}  // namespace pravo::driver
