// Holds the marks of values that are computed against those that the mark analysis predicted for them. Debug builds do
// that in every run, and the programs of tests; the expressions of `eval -through-ir` always go through it.
#pragma once

#include <string>
#include <vector>

#include "passes/marks/mark_propagate.h"
#include "runtime/interp/interpreter.h"

namespace pravo::driver {

class Predictions : public runtime::MarkOracle {
 public:
  // `facts` is about this very program. Only marks in `bits` are looked at.
  Predictions(const Program& program, const passes::MarkFacts& facts, MarkSet bits)
      : program_(program), facts_(facts), bits_(bits) {}

  // Never ends the run: the instructions with marks that nothing predicted are kept, each once.
  bool covers(ModuleId module, InstId inst, const Value& value) override;

  // "%name of module m", in the order in which they were found.
  std::vector<std::string> take_faults();

 private:
  const Program& program_;
  const passes::MarkFacts& facts_;
  MarkSet bits_;
  std::vector<std::string> faults_;
};

}  // namespace pravo::driver
