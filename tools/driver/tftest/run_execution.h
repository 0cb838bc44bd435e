// Plans one run, applies it if it says so, and gives its verdict.
#pragma once

#include <memory>
#include <vector>

#include "tools/driver/tftest/test_state.h"

namespace pravo::driver {

struct RunOutcome {
  TestStatus status = TestStatus::Error;
  Diagnostics diags;
  std::vector<AssertionValues> failed;
  Value outputs;                        // an object, unless the status is Error
  std::unique_ptr<runtime::Plan> plan;  // of `command = plan`; may be null
  bool applied = false;
};

RunOutcome execute_run(TestWorker& worker, const std::shared_ptr<const PreparedRun>& run, StateOrigin origin,
                       TestState& state);

}  // namespace pravo::driver
