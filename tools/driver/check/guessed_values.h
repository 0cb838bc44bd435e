// The values that a root probably gets, although nothing declares them: from its variable files, and from the
// Terragrunt units that run it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/driver/check/check_root.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

struct GuessedValues {
  std::string description;  // as in ValueSet
  frontend::Inputs inputs;
  std::string name;      // likewise
  bool is_known = true;  // likewise
};

// It reports no error, and a note for what it leaves out.
std::vector<GuessedValues> guess_values(Compilation& compilation, const RootOptions& options);

// For the variable files in a root that look like those of a further environment.
void note_undeclared_files(Compilation& compilation, const RootDescription& declared);

}  // namespace pravo::driver
