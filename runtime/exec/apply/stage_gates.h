// Executes an ExecutionGraph: holds tasks back until the stages before theirs are done.
#pragma once

#include <vector>

#include "runtime/exec/apply/execution_graph.h"
#include "runtime/exec/core/scheduler.h"

namespace pravo::runtime {

// Every method accepts kNoStage, which is always open.
class StageGates {
 public:
  StageGates(const ExecutionGraph& order, Scheduler& scheduler);

  // Opens the stages that wait for nothing.
  void start();
  // Releases one hold of the task when the stage opens.
  void release_when_open(StageId stage, TaskId task);
  bool is_open(StageId stage) const { return stage == kNoStage || gates_[stage].waits == 0; }
  // Whether an operation of an earlier stage failed or was skipped.
  bool is_blocked(StageId stage) const { return stage != kNoStage && gates_[stage].blocked; }
  void finish_operation(StageId stage, bool succeeded);

 private:
  struct Gate {
    uint32_t waits = 1;  // unfinished stages before it, and start()
    uint32_t operations = 0;
    bool blocked = false;
    bool failed = false;
    std::vector<TaskId> held;
  };
  bool count_down(StageId stage);
  void complete(StageId stage);

  const ExecutionGraph& order_;
  Scheduler& scheduler_;
  std::vector<Gate> gates_;
};

}  // namespace pravo::runtime
