// Evaluates validations, preconditions, postconditions and assertions, reports those that fail, and collects the check
// results for the plan and the state.
#pragma once

#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "runtime/exec/conditions/verdicts.h"
#include "runtime/exec/core/order.h"
#include "runtime/exec/core/scheduler.h"
#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

inline bool is_postcondition(const ModuleBody& body, InstId condition) {
  return static_cast<ConditionKind>(body.inst(condition).flags) == ConditionKind::Postcondition;
}

struct ConditionVerdict {
  CheckStatus status = CheckStatus::Unknown;
  std::string message;  // of a condition that does not hold
  std::string invalid;  // of one that is neither true nor false: what it is
};

// `message` is needed if the condition is false. No marked value gets into the strings of the result.
ConditionVerdict judge_condition(const Evaluated& condition, const Evaluated* message);

class Conditions : public ValidationSink {
 public:
  // Pending: a value is not there yet, and Interpreter::waiting() says which. An unknown condition passes.
  enum class Outcome : uint8_t { Pass, Fail, Pending };

  // With `advisory`, as in a refresh, a false precondition or postcondition is a warning and passes, except
  // that of an ephemeral resource.
  Conditions(const Order& order, Interpreter& interpreter, Scheduler& scheduler, Diagnostics& diags, bool advisory)
      : order_(order), interpreter_(interpreter), scheduler_(scheduler), diags_(diags), advisory_(advisory) {}

  // From now on an assertion of a `check` block that cannot be evaluated is a warning.
  void tolerate_broken_assertions() { tolerates_assertions_ = true; }

  Outcome check_instance(ModuleInstance& module, uint32_t resource, uint32_t row, ConditionKind kind);
  // The preconditions of an output. They are evaluated once.
  Outcome check_output(ModuleInstance& module, uint32_t output);
  // The assertions of a `check` block. A false one is a warning.
  Outcome check_block(ModuleInstance& module, uint32_t check);
  std::optional<Diagnostic> validated(ModuleInstance& module, uint32_t variable, InstId condition,
                                      const Evaluated& value, const Evaluated* message) override;

  // The result of check_output() for a reader of the output, or the event to wait for. `first` is set if there was
  // neither a result nor a reader before.
  EffectResult await_output(const ModuleInstance& module, uint32_t output, bool& first);

  // Adds a record for everything that has conditions, so that it appears even if they are never evaluated.
  void declare_all();
  // An instance was not applied, so its result is unknown even if its preconditions held.
  void skip_instance(ModuleInstance& module, uint32_t resource, uint32_t row);
  void skip_block(ModuleInstance& module, uint32_t check);
  // As Verdicts::take().
  std::vector<CheckRecord> take_results(std::span<const CheckRecord> expected = {});

 private:
  // The owner of some conditions.
  struct Subject {
    CheckKind kind;
    std::string config_address;
    std::string object_address;
    ModuleInstance& module;
    uint32_t row = 0;
    InstId self = {};
  };
  struct Gate {
    EffectResult::State state = EffectResult::State::Pending;
    EventId event = kNoEvent;
  };

  // An owner of conditions, without instance keys.
  struct Declared {
    CheckKind kind;
    std::string address;
    uint32_t module;  // static
    InstId expand;    // invalid: one for each instance of the module
  };

  Subject instance_subject(ModuleInstance& module, uint32_t resource, uint32_t row);
  Subject named_subject(CheckKind kind, ModuleInstance& module, NameKind name_kind, NameId name) const;
  bool is_advisory(const Subject& subject) const {
    return advisory_ && !(subject.self.valid() && subject.module.body().inst(subject.self).kind == OpKind::Ephemeral);
  }
  Outcome check_all(const Subject& subject, std::span<const InstId> conditions, ConditionKind kind);
  Outcome check_one(const Subject& subject, InstId condition, ConditionKind kind);
  void report_false(const Subject& subject, InstId condition, ConditionKind kind, const std::string& message);
  void record(const Subject& subject, CheckStatus status, std::string message) {
    verdicts_.add(subject.kind, subject.config_address, subject.object_address, status, std::move(message));
  }

  const Order& order_;
  Interpreter& interpreter_;
  Scheduler& scheduler_;
  Diagnostics& diags_;
  const bool advisory_;
  bool tolerates_assertions_ = false;
  Verdicts verdicts_;
  std::vector<Declared> declared_;
  std::map<std::pair<uint32_t, uint32_t>, Gate> gates_;  // by module instance and output
};

}  // namespace pravo::runtime
