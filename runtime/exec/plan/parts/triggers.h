// `replace_triggered_by`: whether what it names changes in this plan.
#pragma once

#include "runtime/exec/plan/parts/coverage.h"

namespace pravo::runtime {

// The resources that `replace_triggered_by` names, as indexes in their module.
std::vector<uint32_t> triggering_resources(const ModuleBody& body, const ResourceInfo& info);
std::optional<uint32_t> triggering_resource(const ModuleBody& body, InstId use);
// Whether an update or replacement of that resource fires the trigger of a recorded instance, which is not evaluated.
// Nothing if only an evaluation can tell.
std::optional<bool> fires_for_record(const Program& program, const ModuleBody& body, InstId use, const InstanceKey& key,
                                     const InstanceChange& change);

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
