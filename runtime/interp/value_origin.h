// Follows an unknown value back to the expression that computes it. Values with one origin are equal.
#pragma once

#include <string>
#include <vector>

#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

// One evaluation of an instruction, or a part of its value.
struct ValuePlace {
  Interpreter* interpreter = nullptr;
  ModuleInstance* module = nullptr;
  InstId id;
  uint32_t row = 0;
  std::vector<InstanceKey> selected{};  // attributes and indexes, with the first one last

  const Inst& inst() const { return module->body().inst(id); }
  ValuePlace attribute(std::string_view name) const;
  // Unknown if it is pending, fails, or is computed within a conditional or a loop.
  Value operand(uint32_t index) const;
};

// It passes named values, module calls, attributes, known indexes and decided conditionals. The origin may lack marks
// that the value got on its way.
ValuePlace find_origin(ValuePlace place);

}  // namespace pravo::runtime
