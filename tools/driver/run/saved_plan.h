// Plan files, before a run is opened for them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/driver/compile/compile.h"
#include "tools/driver/run/plan_request.h"
#include "tools/driver/run/run_host.h"

namespace pravo::driver {

struct SavedPlan {
  runtime::Plan plan;
  std::string file;
  std::string plain_start;  // the first line of a file that is not encrypted
};

// The file may be a pipe, so it is read only once. `variables` are for the encryption settings. Nothing after an error
// was reported.
std::optional<SavedPlan> read_saved_plan(const std::string& file, const std::vector<frontend::VarArgument>& variables,
                                         const RunHost& host);

// Scripts pass one list of options to `plan` and to `apply PLAN`. This names the first one that the plan would not
// honour, and is empty if there is none.
std::string option_not_planned(const PlanRequest& options, const std::vector<std::string>& tags,
                               const runtime::Plan& plan);

// Under Terragrunt, the inputs of a plan may have been the mocks of a dependency that has since been applied.
void refuse_changed_unit_inputs(const runtime::Plan& plan, Compilation& compilation);

// Removes the file if it is a plan, plain or encrypted.
void discard_earlier_plan(const std::string& path, const std::string& state_path);

}  // namespace pravo::driver
