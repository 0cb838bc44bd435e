// Which runs of a test file have to wait for which.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/tftest/suite_context.h"

namespace pravo::driver {

struct RunNeeds {
  std::string state_key;  // empty: that of the main configuration
  bool parallel = false;
  std::set<std::string> variables;  // that the file declares
  std::set<size_t> reads;           // the runs whose outputs it uses, also through variables and providers
  std::set<size_t> waits;           // those, and the runs that come first because of their position or their state
};

// By run. Nothing, after an error, if there is a cycle.
std::optional<std::vector<RunNeeds>> order_runs(SuiteContext& suite, const load::TestFile& file, Diagnostics& diags);

}  // namespace pravo::driver
