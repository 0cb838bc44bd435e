// The values that a Terragrunt unit gives to the variables of its module.
#pragma once

#include <map>
#include <string>

#include "ir/value/value.h"

namespace pravo::repository {

struct UnitInputs {
  std::map<std::string, Value, std::less<>> values;  // unknown unless they are constants
  bool has_others = false;                           // possibly
};

// Reads only the unit's own file.
UnitInputs read_unit_inputs(const std::string& directory);

}  // namespace pravo::repository
