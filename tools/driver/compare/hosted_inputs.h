// What a local plan of a hosted workspace needs in order to equal its remote runs.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ir/base/environment.h"

namespace pravo::compare {

struct HostedInputs {
  bool is_hosted = false;
  bool runs_remotely = false;            // the rest is set only then
  std::string var_file{};                // its text
  std::vector<std::string> variables{};  // "TF_VAR_NAME=VALUE"
  std::vector<std::string> left_out{};   // the names of its other environment variables
  std::set<std::string> names{};         // of all its variables
  std::string failure{};
};

// `root` is the environment in the root's directory.
HostedInputs find_hosted_inputs(const Environment& root);

}  // namespace pravo::compare
