// The steps that all instances share, whatever their mode. Walk implements them for the components that it includes.
#pragma once

#include "runtime/exec/core/task_table.h"
#include "runtime/exec/providers/provider_lifetimes.h"
#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

class InstanceSteps {
 public:
  virtual ~InstanceSteps() = default;
  virtual Interpreter& interpreter_of(TaskId task) = 0;
  // Takes the result of the task's last evaluation: waits for what that lacked, or reports its error.
  virtual Step<Value> settle(TaskId task, Evaluated result) = 0;
  virtual void open_group(ModuleInstance& module, uint32_t resource, uint32_t rows) = 0;
  // Waits until a node of the order graph, which may be kNoNode, has succeeded.
  virtual Step<> await_node(TaskId task, NodeIndex node) = 0;
  // The same for all that the task's instance depends on. Then it opens the ephemeral resources that only order it.
  virtual Step<> await_dependencies(TaskId task) = 0;
  // Only the second half of that.
  virtual Step<> await_named_ephemerals(TaskId task) = 0;
  virtual Step<> check_preconditions(TaskId task) = 0;
  // The coerced configuration, with its marks. `caller` is the object that triggers an action.
  virtual Step<Value> evaluate_config(TaskId task, const Schema& schema, const Value* caller = nullptr) = 0;
  virtual Step<provider::Provider*> provider_for(TaskId task, ProviderUse use) = 0;
  // The instance of `config` that provider_for() has given to the task: `config` itself, unless it has `for_each`.
  virtual ConfigIndex provider_instance(TaskId task, ConfigIndex config) const = 0;
  // The notes for an error of a provider, or of the instance of it that `task` has got.
  virtual std::vector<DiagnosticNote> provider_notes(ProviderUse use, std::optional<TaskId> task) = 0;
  // Whether a plan leaves an ephemeral instance to the apply, since something that it depends on changes first.
  virtual Step<bool> opens_at_apply(TaskId /*task*/) { return false; }
  // Whether the run creates or updates something that the task's instance depends on.
  virtual bool follows_change(TaskId /*task*/) { return false; }
  virtual bool follows_round() const { return false; }
  // With `value` as `self`, which nothing else can read before.
  virtual bool holds_postconditions(TaskId task, const Value& value) = 0;
  virtual void finish_row(ModuleInstance& module, uint32_t resource, uint32_t row, Value value, bool changed) = 0;
  virtual void fail_row(ModuleInstance& module, uint32_t resource, uint32_t row) = 0;
};

}  // namespace pravo::runtime
