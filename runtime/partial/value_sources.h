// Where a value of a partial evaluation comes from.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

struct ValueSources {
  std::set<std::string> awaited;    // addresses of what makes it unknown
  std::set<NameId> inputs;          // root variables
  std::vector<SourceRange> places;  // of a module's variable: its argument, or else its declaration
};

// A very long search ends early.
ValueSources find_value_sources(Interpreter& interpreter, ModuleInstance& module, InstId id, uint32_t row);

}  // namespace pravo::runtime
