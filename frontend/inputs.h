// The values of a configuration's input variables, and their sources.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "ir/base/names.h"
#include "ir/diagnostics/source.h"
#include "ir/value/value.h"

namespace pravo::frontend {

enum class VariableOrigin : uint8_t { Environment, TerraformTfvars, AutoTfvars, VarFile, VarOption, Answer };

struct InputValue {
  Value value;  // converted to the variable's type constraint with defaults applied; carries its marks
  Value given;  // before that, as the source has it; carries the same marks
  VariableOrigin origin;
  SourceRange range;  // invalid for environment and -var
};

// One -var or -var-file of the command line, in order.
struct VarArgument {
  bool is_file = false;
  std::string text;  // `name=value`, or a path
  // What a pipe held. It can be read only once, but values may be needed both while loading and afterwards.
  std::shared_ptr<std::optional<std::string>> piped = std::make_shared<std::optional<std::string>>();
};

using Inputs = std::map<NameId, InputValue>;

// A variable that has neither a value nor a default.
struct InputQuestion {
  std::string address;
  std::optional<std::string> description;
  bool secret = false;  // the answer must not be echoed
};
// Returns the answer as -var takes it, or nothing.
using InputAsker = std::function<std::optional<std::string>(const InputQuestion&)>;

}  // namespace pravo::frontend
