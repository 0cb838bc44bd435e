// Which blocks a run has found to have no instance, as opposed to those that it did not get to.
#pragma once

#include <cstdint>
#include <vector>

#include "passes/analysis/static_modules.h"
#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

class EmptyExpansions {
 public:
  // Evaluates nothing.
  EmptyExpansions(const passes::StaticModules& modules, Interpreter& interpreter);

  // `expand` repeats the block within the static module; invalid: the block is not repeated.
  bool has_no_instance(uint32_t module, InstId expand) const;

 private:
  bool has_all_instances(uint32_t module) const;

  const passes::StaticModules& modules_;
  std::vector<std::vector<const ModuleInstance*>> instances_;  // by static module
};

}  // namespace pravo::runtime
