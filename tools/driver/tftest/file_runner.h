// Executes the runs of one test file, and then destroys their states.
#pragma once

#include "tools/driver/tftest/workers.h"

namespace pravo::driver {

void run_test_file(SuiteContext& suite, TestWorkers& workers, const load::TestFile& file, TestObserver& observer,
                   FileReport& report);

}  // namespace pravo::driver
