// The outputs that a root writes to its state, and the secrets in them.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/driver/check/state_summary.h"

namespace pravo::driver {

struct ExportedSecret {
  std::string origin;  // as part of a sentence: "`random_password.db.result`"
  std::vector<std::pair<FilePlace, std::string>> trace;
};

struct StateOutput {
  bool sensitive = false;
  std::optional<ExportedSecret> secret;
};

struct StateOutputs {
  std::map<std::string, StateOutput> by_name;
  bool complete = false;  // the state has no others
};

// Compiles the directory again, without the checks: few roots are read by others, and only those pay for this.
StateOutputs read_declared_outputs(const std::string& directory, const RootOptions& options);

}  // namespace pravo::driver
