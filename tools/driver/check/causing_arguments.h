// Follows a failure within a called module back to the arguments of its callers, by dataflow.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ir/program/program.h"

namespace pravo::driver {

// The calls that lead from the root to the module with this address, or to that of this instance.
std::vector<const ModuleCallInfo*> calls_leading_to(const Program& program, const std::string& address);

struct OptionalAttribute {
  const VariableInfo* variable;
  NameId name;
};
// If the part of a template at `range` reads an optional attribute without a default, of one variable of its module.
std::optional<OptionalAttribute> find_null_attribute(const Program& program, const std::string& address,
                                                     SourceRange range);

// The module arguments in the user's own code that the expression at `range` depends on, in the order of their use.
// Where a caller only passes on its own variable, its caller's argument counts. If there are more than two, the call
// comes first.
std::vector<SourceRange> find_causing_arguments(const Program& program, const std::string& address, SourceRange range);

}  // namespace pravo::driver
