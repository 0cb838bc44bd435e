// `replace_triggered_by`: whether what it names changes in this plan.
#pragma once

#include "runtime/exec/plan/coverage.h"

namespace pravo::runtime {

// The resources that `replace_triggered_by` names, as indexes in their module.
std::vector<uint32_t> triggering_resources(const ModuleBody& body, const ResourceInfo& info);

class Triggers {
 public:
  Triggers(const PlanParts& parts, Coverage& coverage) : with_(parts), coverage_(coverage) {}

  // The next change that the plan gets is of this instance, and is not a no-op.
  void add_change(const Task& instance);
  Step<bool> fire(TaskId id, const ResourceInfo& info);

 private:
  bool is_being_removed(ModuleInstance& module, uint32_t row, InstId reference);
  Step<bool> trigger_changes(ModuleInstance& module, uint32_t row, InstId use);

  const PlanParts& with_;
  Coverage& coverage_;
  std::vector<std::vector<std::vector<uint32_t>>>
      change_of_;  // indexes in Plan::changes by module instance, resource, row
};

}  // namespace pravo::runtime
