// The constants of one instance of a module: what its values are as far as the configuration alone says, with the
// evaluators of the runtime. Variables of the root, resources, data, files and clocks are unknown values, so a result
// that is known is the same in every run. Loops and conditionals are evaluated as the interpreter does it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "ir/eval/operators.h"
#include "ir/functions/functions.h"
#include "ir/program/program.h"
#include "passes/fold/inst_table.h"

namespace pravo::passes {

class SecretMarker;

// How many instructions may still be evaluated, over all instances: beyond, everything is unknown.
struct ConstantBudget {
  uint64_t steps = 4'000'000;
};

class ModuleConstants {
 public:
  // An instruction's value, unknown where it is not constant, or why computing it fails.
  struct Outcome {
    Value value = Value::unknown();
    std::shared_ptr<const EvalError> error;  // null: `value` holds
    InstId at;                               // where the error came up

    bool failed() const { return error != nullptr; }
  };

  // The root module, or any instance of another one. `given` are values of variables that are known; it may be null.
  ModuleConstants(const Program& program, ModuleId module, ConstantBudget& budget,
                  const std::map<NameId, Value>* given = nullptr)
      : program_(program), body_(program.body(module)), budget_(budget), given_(given) {}
  // The module that a call of `parent`, which is not expanded, makes an instance of.
  ModuleConstants(std::shared_ptr<ModuleConstants> parent, const ModuleCallInfo& call)
      : program_(parent->program_),
        body_(parent->program_.body(call.target)),
        budget_(parent->budget_),
        parent_(std::move(parent)),
        call_(&call),
        marker_(parent_->marker_) {}

  const ModuleBody& body() const { return body_; }
  const ModuleConstants* parent() const { return parent_.get(); }
  const ModuleCallInfo* call() const { return call_; }

  // Of an instruction that is in no region and over no domain, or in those that are bound.
  const Outcome& evaluate(InstId id);

  // From now on `path.module`, `path.root` and the files that `files` reads are constants. It may be null.
  void read_files(EvalHost* files) { files_ = files; }
  // Also in the modules that this one calls. It may be null.
  void mark_secrets(SecretMarker* marker) { marker_ = marker; }
  void assume(InstId id, Value value) { outcomes_.assign(id, Outcome{std::move(value), nullptr, id}); }
  void forget(InstId id) { outcomes_.erase(id); }

  // Looks at one element: until release(), evaluate() also answers for what is in the region of this loop, or over the
  // domain of this expansion. Elements are bound from the outside in; `over` has to outlive that.
  void bind(InstId owner, const Iteration& over, size_t index);
  void release();

 private:
  struct Loop {
    InstId owner;
    const Iteration* over;
    size_t index;
  };

  const Outcome& evaluate_again(InstId id);
  Outcome compute(InstId id);
  Outcome binary_of(InstId id);
  Outcome compute_operands(InstId id);
  Result<Value> apply(InstId id, std::vector<Value> operands);
  bool has_value(const Inst& inst) const;
  void forget_domains();
  Result<Value> call_with(const Inst& inst, std::vector<Value> operands);
  Value variable(InstId id);
  Value meta(const Inst& inst) const;
  Outcome lazy(InstId id);
  Outcome element(InstId id);
  Outcome cond(InstId id);
  Outcome loop(InstId id);
  Outcome splat(InstId id);
  void run_region(RegionId region);
  Outcome settle(InstId id, Result<Value> result) const;

  const Program& program_;
  const ModuleBody& body_;
  ConstantBudget& budget_;
  std::shared_ptr<ModuleConstants> parent_;  // null: the root
  const ModuleCallInfo* call_ = nullptr;
  SecretMarker* marker_ = nullptr;
  const std::map<NameId, Value>* given_ = nullptr;
  InstTable<Outcome> outcomes_;  // those of a region are of its last round
  std::vector<Loop> loops_;
  std::vector<InstId> over_domains_;  // those of `outcomes_` that are over a domain
  RefusingHost host_;
  EvalHost* files_ = nullptr;
  uint32_t depth_ = 0;
};

// Whether a part may yet turn out to be of another type. What must be of one type is refused then, although it may fit.
bool has_open_type(const Value& value);
// Whether a value is small enough to compute with: a configuration may double a value a hundred times.
bool is_small(const Value& value);
// Whether a call may have a result that is much larger than its arguments.
bool may_amplify(FunctionId function, std::span<const Value> arguments);

}  // namespace pravo::passes
