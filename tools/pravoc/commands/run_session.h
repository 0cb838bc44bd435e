// Connects a run of the driver to the terminal.
#pragma once

#include <memory>

#include "tools/pravoc/run_options/run_options.h"
#include "tools/pravoc/terminal/session.h"
#include "tools/pravoc/ui/run_ui.h"

namespace pravo::cli {

struct RunSession {
  // `only_plans`: the command writes no state.
  RunSession(Session& session, const RunOptions& options, bool only_plans = false);

  std::unique_ptr<RunUi> ui;
  driver::RunHost host;
};

}  // namespace pravo::cli
