// Evaluates expressions that were added to a program after its configuration (a prompt's input): with the values of
// variables, with the state for what is real, without planning or reading anything.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "runtime/exec/core/state_effects.h"
#include "runtime/interp/world_host.h"
#include "runtime/run.h"

namespace pravo::runtime {

class Expressions {
 public:
  // The program may grow while this lives. A root variable without a value is unknown. `refused` is what was reported
  // of the configuration: an expression that needs what is wrong there gets the same report. With `plan`, `state` is
  // its planned state, and impure functions give what they give in that plan.
  Expressions(const RunContext& context, provider::Registry& providers, const State& state,
              const Diagnostics& refused = {}, const Plan* plan = nullptr);

  // Evaluates in this module instance from now on, whose calls the program has. False: it does not exist, which was
  // reported.
  bool enter(const ModulePath& path, Diagnostics& diags);
  // The value of an instruction of that module's body, at first the root's; values of the instructions from `first` on,
  // which are the expression's own, are forgotten again. Nothing: the faults were added to `diags`. Once the context's
  // `stop` is above 0, an evaluation ends soon, and neither its result nor this object is of any more use.
  std::optional<Value> evaluate(InstId inst, InstId first, Diagnostics& diags);
  // Where the providers are not those that the configuration asks for.
  void refuse_provider_functions() { effects_.refuse_functions(); }
  Interpreter& interpreter() { return interpreter_; }

 private:
  const Diagnostic* refused_at(SourceRange range) const;
  void report(FaultIndex fault, Diagnostics& diags);

  std::vector<Diagnostic> refused_;  // by place
  StateEffects effects_;
  WorldHost host_;
  Interpreter interpreter_;
  ModuleInstance* module_ = &interpreter_.root();
};

}  // namespace pravo::runtime
