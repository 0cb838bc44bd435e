// The instances that a walk has found, with their values, and the events that tasks wait on for them.
#pragma once

#include <vector>

#include "runtime/exec/core/scheduler.h"
#include "runtime/interp/interpreter.h"
#include "runtime/provider/provider.h"

namespace pravo::runtime {

// One instance of a resource.
struct Row {
  enum class State : uint8_t { Waiting, Done, Failed } state = State::Waiting;
  EventId event = kNoEvent;
  Value value;
  bool absent = false;  // it does not exist, and this run does not create it
  bool changed = false;

  // Its value, or the event to wait for.
  EffectResult result(Scheduler& scheduler);
  void finish(Scheduler& scheduler, Value final_value);
  void fail(Scheduler& scheduler);
};

// The instances of a resource in one module instance.
struct Group {
  bool opened = false;  // the number of rows is known
  bool failed = false;
  bool changed = false;  // the plan changes one of them
  uint32_t unfinished = 0;
  EventId event = kNoEvent;
  std::vector<Row> rows;
};

class InstanceTable {
 public:
  explicit InstanceTable(Scheduler& scheduler) : scheduler_(scheduler) {}

  void add_module(const ModuleInstance& module);
  uint32_t module_count() const { return static_cast<uint32_t>(groups_.size()); }
  bool has_module(uint32_t index) const { return index < groups_.size() && !groups_[index].empty(); }
  Group& group(const ModuleInstance& module, uint32_t resource) { return groups_[module.index][resource]; }

  // False if it was opened before.
  bool open(const ModuleInstance& module, uint32_t resource, uint32_t rows);
  void fail_expansion(const ModuleInstance& module, uint32_t resource);
  void finish(const ModuleInstance& module, uint32_t resource, uint32_t row, Value value, bool changed);
  void fail(const ModuleInstance& module, uint32_t resource, uint32_t row);
  // Whether all rows are done, or the event to wait for.
  EffectResult all_rows(const ModuleInstance& module, uint32_t resource);

  void mark_absent(const ModuleInstance& module, uint32_t resource, uint32_t row) {
    group(module, resource).rows[row].absent = some_absent_ = true;
  }
  bool has_absent() const { return some_absent_; }
  bool is_absent(const ModuleInstance& module, uint32_t resource, uint32_t row);

 private:
  Scheduler& scheduler_;
  std::vector<std::vector<Group>> groups_;  // by module instance and resource
  bool some_absent_ = false;
};

// The rows of a repeated resource whose expansion is evaluated.
inline const Domain& domain_of(const ModuleInstance& module, uint32_t resource) {
  return module.domains[module.layout->domain_of_expand(module.body().resources[resource].expand)].domain;
}

InstanceAddress instance_address(Interpreter& interpreter, ModuleInstance& module, uint32_t resource, uint32_t row);
// Null if the provider or the type is unknown.
const Schema* resource_schema(provider::Registry& providers, const Program& program, const ResourceInfo& info);

}  // namespace pravo::runtime
