// What pravoc does when Terragrunt runs it for the preview or the drift report of another pravoc.
#pragma once

#include <string>
#include <vector>

#include "tools/pravoc/run_options/run_options.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Each returns whether the other pravoc was responsible, and has then set the exit code.
bool hand_over_plan(const RunOptions& options, Session& session);
bool hand_over_output(const std::vector<std::string>& arguments, Session& session);

}  // namespace pravo::cli
