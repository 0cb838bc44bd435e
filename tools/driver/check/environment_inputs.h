// Reads the values that one environment, declared or guessed, gives to the variables of a root.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "tools/driver/check/check_root.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

// Continues "with ..." in a message.
std::string describe_environment(const RootEnvironment& environment);

struct EnvironmentInputs {
  frontend::Inputs values;
  bool has_errors = false;  // the values that they may affect are unknown
};

// Nothing if a file cannot be read. The errors of a guess are reported as warnings. `ranges` has the place of each of
// its `var_files`, or is empty.
std::optional<EnvironmentInputs> read_environment_inputs(Compilation& compilation, const RootOptions& options,
                                                         const RootEnvironment& environment,
                                                         std::span<const SourceRange> ranges, Diagnostics& diags);

}  // namespace pravo::driver
