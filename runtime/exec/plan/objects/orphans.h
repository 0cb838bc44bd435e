// Plans the objects of the state that no instance of the configuration stands for.
#pragma once

#include <deque>

#include "runtime/exec/plan/objects/destroy_rules.h"
#include "runtime/exec/plan/objects/prior_source.h"
#include "runtime/exec/plan/objects/prior_updates.h"

namespace pravo::runtime {

struct Orphan {
  InstanceAddress address;
  std::string deposed;
  const StateResource* resource = nullptr;
  const InstanceObject* object = nullptr;
  ActionReason reason = ActionReason::None;
  bool forget = false;    // only the state is to lose it
  bool is_probe = false;  // for now it is only read, to learn whether it exists
  ConfigIndex config = kNoConfig;
};

// What the planners of declared instances and of orphans both use.
struct RecordParts {
  Coverage& coverage;
  Moves& moves;
  ObjectProviders& providers;
  PriorSource& source;
  PriorUpdates& updates;
  DestroyRules& destroys;
  const PreDestroy& pre_destroy;
  Obstacles& obstacles;
};

class Orphans {
 public:
  Orphans(const PlanParts& parts, const RecordParts& records) : with_(parts), records_(records) {}

  void add_deposed(const StateResource& resource, const StateInstance& instance, bool forget);
  // Starts a task for each. Every declared instance must have claimed its record.
  void plan_all();

  // --- ahead of that, once their resource is complete
  // Whether the plan destroys the current object if that still exists.
  bool is_to_be_destroyed(const StateResource& resource, const StateInstance& instance);
  Step<bool> exists(TaskId task, const StateResource& resource, const StateInstance& instance);
  void refresh_surplus(ModuleInstance& module, uint32_t resource, EffectSource::Surplus& objects);

 private:
  struct Probe {
    EventId done = kNoEvent;
    RefreshOutput read;
    std::function<void(const Value&)> on_read;  // may be empty
  };

  ActionReason orphan_reason(const ResourceAddress& where, const InstanceKey& key, bool has_module);
  void add(Orphan orphan);
  void start(Orphan orphan);
  // Reads an object ahead of its deletion, once.
  void start_probe(const StateResource& resource, const StateInstance& instance);
  // False if the provider still has the type.
  bool forget_dropped_type(const Orphan& orphan);
  Step<const Schema*> find_schema(TaskId task, const Orphan& orphan);
  Step<> ask_provider(TaskId task, const Orphan& orphan);
  void take_answer(const Orphan& orphan, const Schema& type, const Value& before, PlanOutput& answer);

  const PlanParts& with_;
  const RecordParts& records_;
  std::vector<Orphan> proposed_;  // of a partial plan, until their dependents are known
  std::deque<Orphan> started_;    // calls on other threads refer to its elements while it grows
  std::unordered_map<const InstanceObject*, Probe> probes_;
};

}  // namespace pravo::runtime
