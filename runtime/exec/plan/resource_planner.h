// Plans one declared instance of a managed resource: evaluates it, finds its object, asks its provider, and adds the
// change.
#pragma once

#include "runtime/exec/plan/objects/orphans.h"
#include "runtime/exec/plan/parts/pending_changes.h"
#include "runtime/exec/plan/parts/triggers.h"
#include "runtime/exec/plan/stale/stale_write_only.h"
#include "runtime/exec/plan/stale/write_only_mistakes.h"
#include "runtime/exec/preflight/phases.h"

namespace pravo::runtime {

class ResourcePlanner {
 public:
  // They hear of each change. `actions` is null if there are none.
  struct Listeners {
    PendingChanges& pending;
    preflight::PlanPhase& preflight;
    ActionPlanner* actions;
  };
  ResourcePlanner(const PlanParts& parts, const RecordParts& records, Orphans& orphans, ProviderPlaces& places,
                  WriteOnlyDigests& digests, Listeners listeners)
      : with_(parts), records_(records), orphans_(orphans), places_(places), digests_(digests), listeners_(listeners) {}

  Step<> plan(TaskId task, const ResourceInfo& info, const Schema& type);
  // For report_stale_write_only().
  const std::map<InstanceAddress, WriteOnlyFacts>& write_only_facts() const { return write_only_facts_; }
  bool sends_write_only() const { return sends_write_only_; }

 private:
  // How the object was read.
  struct Refresh {
    std::chrono::steady_clock::time_point since{};
    bool is_told = false;  // the observer has been told of its start, and not of its end
    uint64_t stale = 0;    // as in NoOp
  };

  Step<Value> evaluate(TaskId task, const Schema& type);
  Step<> ask_provider(ManagedInstance instance, provider::Provider* provider);
  Step<> take_answer(const ManagedInstance& instance, const PlanOutput& answer, const Refresh& refresh);
  Step<> report_doubtful_refresh(const ManagedInstance& instance, const PlanOutput& answer);
  void tell_read(const ManagedInstance& instance, const PlanOutput& answer, const Value& before,
                 const Refresh& refresh);
  void update_prior(const ManagedInstance& instance, const PlanOutput& answer, const Value& before);
  Step<> finish_refresh(const ManagedInstance& instance, const Value& before);
  Step<> add_change(const ManagedInstance& instance, const PlanOutput& answer, const Value& before, uint64_t stale);
  void remember(const ManagedInstance& instance, const RefreshOutput* no_op, const Value& before);

  const PlanParts& with_;
  const RecordParts& records_;
  Orphans& orphans_;
  ProviderPlaces& places_;
  WriteOnlyDigests& digests_;
  const Listeners listeners_;
  Triggers triggers_{with_, records_.coverage};
  const std::set<InstanceAddress> to_replace_{with_.options.replace.begin(), with_.options.replace.end()};
  std::map<InstanceAddress, WriteOnlyFacts> write_only_facts_;
  WriteOnlyMistakes write_only_mistakes_{with_};
  bool sends_write_only_ = false;
};

}  // namespace pravo::runtime
