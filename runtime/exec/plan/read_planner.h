// What a plan reads now, and what it defers to the apply: data sources and ephemeral resources.
#pragma once

#include "runtime/exec/plan/objects/orphans.h"
#include "runtime/exec/plan/parts/pending_changes.h"

namespace pravo::runtime {

class ReadPlanner {
 public:
  ReadPlanner(const PlanParts& parts, const RecordParts& records, Orphans& orphans, PendingChanges& pending)
      : with_(parts), records_(records), orphans_(orphans), pending_(pending) {}

  Step<> plan_data(TaskId id, const ResourceInfo& info, const Schema& type);
  Step<bool> opens_at_apply(TaskId id);

 private:
  // Whether a planned change defers the task's read to the apply.
  Step<bool> dependency_pending(TaskId task, bool conditions);
  std::optional<Value> recorded_data(const InstanceAddress& address, const Schema& schema) const;
  Step<> defer(TaskId id, const Schema& type, const Value& config, ActionReason reason);
  Step<> read(TaskId id, const Schema& type, Value config, const std::optional<Value>& fallback);
  void ask_provider(TaskId id, provider::Provider& provider, const Value& config, const InstanceObject* record,
                    const std::optional<Value>& fallback);
  // Of a data source that reads another state, in a plan of several roots. False: the stored outputs count.
  bool takes_planned_outputs(TaskId id, const StateIdentity& state, const Value& config);
  void add_read(TaskId id, ActionReason reason, Value after);
  Step<> finish_data(TaskId id, Value value, uint64_t stale = 0);

  const PlanParts& with_;
  const RecordParts& records_;
  Orphans& orphans_;
  PendingChanges& pending_;
  Incremental* incremental_ = records_.source.incremental();
};

}  // namespace pravo::runtime
