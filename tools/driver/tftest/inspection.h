// What a run reads from its plan or apply when that ends: the results of its assertions, and the module's outputs.
#pragma once

#include <vector>

#include "tools/driver/tftest/test_suite.h"
#include "tools/driver/tftest/tested_module.h"

namespace pravo::driver {

struct Inspection {
  Diagnostics checks;  // about the `check` blocks that are unknown
  TestStatus status = TestStatus::Pass;
  Diagnostics diags;  // of the assertions
  std::vector<AssertionValues> failed;
  Value outputs = Value::empty_object();  // an output that has no value is unknown
};

Inspection inspect_run(runtime::Interpreter& interpreter, const LoweredRun& run, bool applied);

}  // namespace pravo::driver
