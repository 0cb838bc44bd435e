// What each task of a walk is to do. The scheduler knows tasks only by their ids.
#pragma once

#include <vector>

#include "runtime/exec/core/scheduler.h"
#include "runtime/interp/instance.h"

namespace pravo::runtime {

enum class TaskKind : uint8_t {
  ExpandResource,  // module, item: find the instances of a resource
  ExpandCall,      // module, item: create the instances of a module call
  Instance,        // module, item, row: plan or apply an instance
  Variable,        // module, item: evaluate a variable and its validations
  Local,           // module, item (an instruction): evaluate a local
  Output,          // module, item: evaluate an output
  Check,           // module, item: evaluate the assertions of a check block
  Action,          // item: plan or invoke actions, see runtime/exec/actions
  Other,           // item: defined by the kind of walk (destroys)
};

struct Task {
  TaskKind kind = TaskKind::Other;
  ModuleInstance* module = nullptr;
  uint32_t item = 0;
  uint32_t row = 0;
  uint8_t attempts = 0;
  bool awaited = false;   // of a variable, local or output: it counts as work on a node of the order graph
  bool recorded = false;  // the module is evaluated with the values of the prior state
};

class TaskTable {
 public:
  explicit TaskTable(Scheduler& scheduler) : scheduler_(scheduler) {}

  TaskId add(TaskKind kind, ModuleInstance* module, uint32_t item, uint32_t row, uint32_t rank, uint32_t holds = 0) {
    tasks_.push_back({kind, module, item, row});
    const TaskId id = scheduler_.add_task(rank, holds);
    PRAVOC_CHECK(id + 1 == tasks_.size());
    return id;
  }
  // The reference is valid until the next add().
  Task& operator[](TaskId id) { return tasks_[id]; }

 private:
  Scheduler& scheduler_;
  std::vector<Task> tasks_;
};

}  // namespace pravo::runtime
