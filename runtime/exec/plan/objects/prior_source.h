// Where a plan gets the object of an instance: its record, an early read, the cache of no-ops, an import or an
// adoption.
#pragma once

#include "runtime/exec/plan/incremental/incremental.h"
#include "runtime/exec/plan/moves/moves.h"
#include "runtime/exec/plan/objects/early_reads.h"
#include "runtime/exec/plan/objects/imports.h"
#include "runtime/exec/plan/recovery/adoptions.h"

namespace pravo::runtime {

// A declared instance of a managed resource, with its configuration evaluated.
struct ManagedInstance {
  TaskId task;
  const ResourceInfo& info;
  const Schema& type;
  InstanceAddress address;
  Value config;                   // with its marks
  const StateResource* resource;  // these three may be null
  const StateInstance* recorded = resource == nullptr ? nullptr : resource->find(address.key);
  const InstanceObject* record = recorded != nullptr && recorded->current ? &*recorded->current : nullptr;
  ActionReason replace = ActionReason::None;  // as in ChangeOptions
};

class PriorSource {
 public:
  PriorSource(const PlanParts& parts, Moves& moves, Imports& imports, Obstacles& obstacles)
      : with_(parts), moves_(moves), imports_(imports), obstacles_(obstacles) {
    if (parts.options.incremental != nullptr) incremental_.emplace(parts, *parts.options.incremental);
  }

  // Both need the records at their final addresses.
  void expect_adoptions(const preflight::WalkParts& walk);
  void start_early_reads();

  // Null without a cache of no-ops, or without unconfirmed objects.
  Incremental* incremental() { return incremental_ ? &*incremental_ : nullptr; }
  Adoptions* adoptions() { return adoptions_ ? &*adoptions_ : nullptr; }
  bool reuses_no_ops() const { return incremental_ && incremental_->reuses(); }

  // Nothing: the provider has to be asked.
  Step<std::optional<Incremental::StandIn>> find_no_op(const ManagedInstance& instance);
  // Fills in how the provider finds the object.
  Step<> locate(const ManagedInstance& instance, PlanInput& input);
  // The part of that which orphans share. `input` has its type and schema, and `record` may be null.
  void describe(const InstanceAddress& where, const InstanceObject* record, const std::string& provider,
                PlanInput& input) const;
  // Gives `input` what an earlier walk has read of a current object. The result is for plan_and_share().
  SharedRead* share_read(const InstanceAddress& where, PlanInput& input) const;
  Step<std::optional<RefreshOutput>> early_read(TaskId task, const InstanceObject* record) {
    if (early_reads_) return early_reads_->take(task, record);
    return {};
  }

 private:
  const PlanParts& with_;
  Moves& moves_;
  Imports& imports_;
  Obstacles& obstacles_;
  std::optional<Incremental> incremental_;
  std::optional<EarlyReads> early_reads_;
  std::optional<Adoptions> adoptions_;
};

}  // namespace pravo::runtime
