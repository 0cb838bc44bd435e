#include "runtime/exec/apply/stage_gates.h"

#include <utility>

namespace pravo::runtime {

StageGates::StageGates(const ExecutionGraph& order, Scheduler& scheduler)
    : order_(order), scheduler_(scheduler), gates_(order.stages.size()) {
  for (StageId stage = 0; stage < gates_.size(); ++stage) {
    gates_[stage].operations = order.stages[stage].operations;
    for (StageId next : order.stages[stage].next) ++gates_[next].waits;
  }
}

void StageGates::start() {
  for (StageId stage = 0; stage < gates_.size(); ++stage)
    if (count_down(stage)) complete(stage);
}

void StageGates::release_when_open(StageId stage, TaskId task) {
  if (is_open(stage))
    scheduler_.release(task);
  else
    gates_[stage].held.push_back(task);
}

void StageGates::finish_operation(StageId stage, bool succeeded) {
  if (stage == kNoStage) return;
  Gate& gate = gates_[stage];
  gate.failed |= !succeeded;
  if (--gate.operations == 0 && gate.waits == 0) complete(stage);
}

// True if that opens a stage with nothing left to do.
bool StageGates::count_down(StageId stage) {
  Gate& gate = gates_[stage];
  if (--gate.waits > 0) return false;
  for (TaskId task : std::exchange(gate.held, {})) scheduler_.release(task);
  return gate.operations == 0;
}

void StageGates::complete(StageId stage) {
  std::vector<StageId> todo{stage};
  while (!todo.empty()) {
    const StageId done = todo.back();
    todo.pop_back();
    for (StageId next : order_.stages[done].next) {
      gates_[next].blocked |= gates_[done].blocked || gates_[done].failed;
      if (count_down(next)) todo.push_back(next);
    }
  }
}

}  // namespace pravo::runtime
