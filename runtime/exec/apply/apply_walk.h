// The walk that executes the order graph, and the stages that execution_graph.h adds to it for destroys.
#pragma once

#include <deque>
#include <unordered_map>
#include <unordered_set>

#include "runtime/exec/apply/action_invoker.h"
#include "runtime/exec/apply/apply_provisioners.h"
#include "runtime/exec/apply/declared_objects.h"
#include "runtime/exec/apply/outside_changes.h"
#include "runtime/exec/apply/root_objects.h"
#include "runtime/exec/apply/stage_gates.h"
#include "runtime/exec/plan/stale/write_only_digests.h"
#include "runtime/exec/preflight/phases.h"
#include "runtime/exec/walk/walk.h"

namespace pravo::runtime {

class ApplyWalk : public Walk {
 public:
  ApplyWalk(const RunContext& context, provider::Registry& providers, Diagnostics& diags, const Plan& plan,
            StateWriter& writer, ApplyResult& result);

  // Carries the plan out; the result's state starts as the plan's prior state.
  void apply(ObjectsByAddress outside_changes);

 private:
  struct DestroyAction {
    const ActionInvocation* planned = nullptr;
    ProviderUse use;
    provider::Provider* provider = nullptr;
  };
  // An object that goes.
  struct Destroy {
    const InstanceChange* change = nullptr;
    const ExecutionGraph::Destroy* node = nullptr;
    TaskId task = 0;
    std::string deposed;  // key of the object to destroy; empty: the current one
    bool done = false;
    bool cancelled = false;                                      // the object stays
    std::optional<std::chrono::steady_clock::time_point> since;  // it is under way
    bool may_take_replacement = false;                           // that has the same id
    bool provisioned = false;                                    // nothing but the provider is left to ask
    std::vector<DestroyAction> actions;                          // in their order
    size_t next_action = 0;
  };
  // What is known so far of a kept object that is read again.
  struct Rereading {
    InstanceObject record;
    PlanInput input;  // `refreshed` has what was read
    Value config;
    bool is_as_planned = false;
    std::optional<PlanOutput> answer;
  };
  struct Planned {
    const InstanceChange* change = nullptr;
    const ExecutionGraph::Change* node = nullptr;
    bool bound = false;     // the configuration has this instance
    bool held = false;      // its task waits for the destroy of the object before it
    bool needless = false;  // once all values were known nothing was left to change
    bool concluded = false;
    TaskId task = UINT32_MAX;                       // none before the instance is found
    std::string write_only{};                       // as in InstanceObject, once the change has succeeded
    std::shared_ptr<Rereading> rereading{};         // null once that is done
    std::optional<Value> config{};                  // of a repair
    std::chrono::steady_clock::time_point ended{};  // its operation
    std::optional<std::chrono::steady_clock::duration> read_after{};  // the replacement, when it was last read again
    std::shared_ptr<std::vector<AppliedObject>> root_objects{};       // in a test; null until they are looked up
  };

  void found_instance(ModuleInstance& module, uint32_t resource, uint32_t row) override;
  Step<> run_instance(TaskId task) override;
  void found_domain(const std::string& address, Domain& domain) override;
  Step<> run_output(TaskId task) override;
  const Value* promised_output(const ModuleInstance& module, InstId output) const override;
  void give_up(TaskId task) override;
  bool follows_change(TaskId task) override;
  bool configuring(ConfigIndex config, const EvaluatedProvider& evaluated) override;
  void settled() override;
  void begin() override;

  std::jthread cancel_operations_on_lapse();
  void apply_changes();
  void apply_destroy();
  void take_plan();
  void record_refresh();
  void add_destroy_tasks();
  void conclude_change(Planned& planned, bool good);

  bool is_in_order(const InstanceAddress& address, NodeIndex prerequisite, StageId stage);
  // For a value of a task that contradicts the plan. False: it reads no file that this apply has built.
  bool report_built_files(TaskId task, InstId value);
  Step<> run_managed(TaskId task, Planned& planned);
  Step<> run_unchanged(TaskId task, const Value& value);
  Step<> run_data(TaskId task, Planned& planned);
  bool lacks_credentials(const ResourceInfo& info, const Value& recorded) const;
  // The object of a data source that the plan has read.
  Step<Value> planned_data(TaskId task, const InstanceAddress& where);
  void applied(TaskId task, Planned& planned, const Value& config, ApplyOutput output,
               std::chrono::steady_clock::time_point since);
  void finish_applied(TaskId task, Planned& planned, Value value, bool there, bool good,
                      std::chrono::steady_clock::time_point since);
  // --- apply_repairs.cpp
  Step<> reread(TaskId task, Planned& planned);
  void check_users_of_repairs();
  Step<> plan_repair(TaskId task, Planned& planned);
  std::chrono::steady_clock::time_point replaced_at(const InstanceChange& change) const;
  Step<> read_when_settled(TaskId task, Planned& planned);
  void name_unconfirmed_parts();
  Step<> take_repair(TaskId task, Planned& planned, const Rereading& found);
  std::string_view obstacle_to_repair(TaskId task, const InstanceChange& planned, const InstanceChange& repair);
  Halt refuse_repair(TaskId task, const InstanceChange& change, std::string_view why);
  Halt wait_for_call(TaskId task, provider::Provider& provider, std::function<void()> work);
  // --- apply_in_tests.cpp
  Step<> spare_root_objects(TaskId task, Planned& planned, const Value& config, provider::Provider& provider);
  bool has_created_root_object(TaskId task, const Planned& planned, const Value& created);

  Step<> run_destroy(Destroy& destroy);
  Step<> start_destroy(Destroy& destroy);
  // These two keep a delete from taking away an object that is still declared.
  bool has_second_address(const InstanceChange& change);
  bool is_own_replacement(Destroy& destroy);
  void read_replacement(const Destroy& destroy, provider::Provider& provider, const ApplyInput& deleted,
                        const std::function<void()>& then);
  void destroyed(Destroy& destroy, const ApplyOutput& output);
  void idle() override;
  InstanceObject new_object(ModuleInstance& module, uint32_t resource, const InstanceAddress& where, Value value,
                            const Schema& type);
  bool stop_here();
  std::function<void()> apply_call(provider::Provider& provider, StateWriter::Ticket intent,
                                   std::shared_ptr<ApplyInput> input, std::shared_ptr<ApplyOutput> output);
  static bool has_next_action(const Destroy& destroy, TriggerEvent event);
  // Invokes those of one event in turn, and tells `then` whether the apply may go on.
  void invoke_destroy_actions(Destroy& destroy, TriggerEvent event, const std::function<void(bool)>& then);
  void finish_destroy(Destroy& destroy, bool good);

  const Plan& plan_;
  ApplyResult& result_;
  StateRecorder state_;
  Provisioners provisioners_{{context_, plan_, diags_, *this, host_, scheduler_, reporter_, withheld_, state_}};
  preflight::ApplyPhase preflight_{
      {context_, plan_, providers_.registry(), scheduler_, dependencies_, metas_, diags_, reporter_}};
  DeclaredObjects declared_{plan_, context_, providers_.registry()};
  WriteOnlyDigests digests_{{context_, plan_, *this, interpreter_, instances_, providers_.registry()}};
  std::unordered_map<std::string, Planned> planned_;  // by address
  std::vector<Destroy> destroys_;                     // by DestroyId
  // As in Terraform, an object that was just changed does not record what its `import` block refers to, so a targeted
  // destroy of that leaves it alone.
  RecordedDependencies dependencies_of_changed_{graph_, &plan_, false};
  ExecutionGraph execution_;
  std::optional<StageGates> stage_gates_;
  std::unordered_map<NodeIndex, size_t> open_changes_;  // by ExecutionGraph::Change::reference
  std::unordered_map<NodeIndex, std::optional<std::set<InstanceKey>>> keys_created_first_;
  std::vector<TaskId> late_;                // reads of data sources in checks, which come last
  std::unique_ptr<ActionInvoker> actions_;  // null: there are none
  std::set<NodeIndex> changed_resources_;
  ObjectsByAddress outside_changes_;
  std::deque<InstanceChange> repairs_;
  std::set<NodeIndex> repaired_;                       // blocks whose values may no longer be the planned ones
  std::chrono::steady_clock::time_point last_repair_;  // its end
  size_t concluded_changes_ = 0;                       // creations and updates, also failed ones
  std::atomic<bool> is_cancelled_ = false;             // the lease has lapsed, and providers were told to stop
};

}  // namespace pravo::runtime
