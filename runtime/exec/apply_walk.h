// The walk that carries out a plan: the execution graph of an apply.
//
// Its nodes are the operations of the plan, one or two for each object: create or update, destroy, read. What is to
// be created waits for values, as the evaluation of its configuration finds out, instance by instance; destroys are
// ordered by resource, as the state recorded dependencies:
// - an object is destroyed after everything that depended on it was destroyed;
// - what is created or updated waits for the destroys of what it depended on, and of what depended on it;
// - but where an object is replaced by creating first, the old one goes last: after its successor has been made, and
//   all that depended on it, or that it depended on, has been changed. So do objects that an earlier run of that kind
//   left behind, and instances of such a resource that go for good.
#pragma once

#include <mutex>
#include <unordered_map>
#include <unordered_set>

#include "runtime/exec/created_first.h"
#include "runtime/exec/walk.h"
#include "runtime/provisioners/destroy_scope.h"
#include "runtime/provisioners/provisioner.h"

namespace pravo::runtime {

class ApplyWalk : public Walk {
 public:
  ApplyWalk(const RunContext& context, provider::Registry& providers, Diagnostics& diags, const Plan& plan,
            StateWriter& writer, ApplyResult& result);

  // Carries the plan out; the result's state starts as the plan's prior state.
  void apply();

 protected:  // graph_walk.cpp shows what is here
  // The provisioners of one object, which run one after the other.
  struct Provisioning {
    InstanceAddress address;
    const ModuleBody* body = nullptr;
    std::vector<const ProvisionerInfo*> todo;
    size_t next = 0;
    Value self;
    // Nothing: it has to wait, and provision() is called again; or a fault, which was reported.
    std::function<std::optional<Value>(InstId, bool& failed)> evaluate;
    std::function<void(bool good)> done;
  };
  static constexpr uint32_t kNoGroup = UINT32_MAX;
  // Changes of the plan that others wait for.
  struct Progress {
    uint32_t open = 0;
    bool failed = false;
    EventId event = kNoEvent;
  };
  // All destroys of one resource (over all its module instances).
  struct DestroyGroup {
    std::vector<uint32_t> depends_on;  // groups of what its objects depended on
    std::vector<TaskId> destroys;      // its own
    uint32_t going_first = 0;          // of its own, those that do not go last and are not done
    std::vector<TaskId> held;          // tasks that wait for these
    uint32_t users_going = 0;          // the same of objects that depended on its own
    std::vector<TaskId> held_by_users;
    bool users_stay = false;  // one of them could not be destroyed
    Progress users_moving;    // changes of objects that depended on its own
    Progress changing;        // changes of its own
    uint32_t open = 0;        // its own destroys that are not done, and groups that must come first
    bool failed = false;
    bool complete = false;
  };
  // An object that goes.
  struct Destroy {
    const InstanceChange* change = nullptr;
    uint32_t group = 0;
    std::string deposed;  // key of the object to destroy; empty: the current one
    ProviderUse provider;
    std::vector<uint32_t> depended_on;  // groups
    bool create_first = false;          // see goes_last()
    bool waited = false;
    bool ready = false;      // create_first: the new object is there, if there is to be one
    bool cancelled = false;  // create_first: it did not come to that
    std::optional<std::chrono::steady_clock::time_point> since;  // it is under way
    std::unique_ptr<Provisioning> provisioning;
    bool provisioned = false;  // nothing but the provider is left to ask
  };
  struct Planned {
    const InstanceChange* change = nullptr;
    bool bound = false;           // the configuration has this instance
    TaskId destroy = UINT32_MAX;  // of a replacement
    bool held = false;            // its task waits for the destroy of the object before it
    bool needless = false;        // once all values were known nothing was left to change
    std::vector<uint32_t> after;  // groups whose destroys come first
    std::vector<uint32_t> used;   // groups of all that the object depended on
    uint32_t group = kNoGroup;    // its own
    std::vector<TaskId> deposed;  // destroys of what earlier replacements left
    bool concluded = false;

    // Whether an object that depended on it may go after it: not where it makes room for a new one itself.
    bool in_place() const { return group != kNoGroup && change->action != Action::DeleteThenCreate; }
    ModuleInstance* module = nullptr;
    uint32_t resource = 0;
    uint32_t row = 0;
    TaskId task = UINT32_MAX;                    // none before the instance is found
    std::unique_ptr<Provisioning> provisioning;  // the object is there, and its provisioners are not done
  };

  void found_instance(ModuleInstance& module, uint32_t resource, uint32_t row) override;
  void run_instance(TaskId task) override;
  void found_domain(const std::string& address, Domain& domain) override;
  void run_output(TaskId task) override;
  void run_other(TaskId task) override;
  void settled() override;
  void begin() override;

  void forget_objects();
  void take_plan();
  void record_refresh();
  bool goes_last(const InstanceChange& change) const;
  ProviderUse provider_of_destroy(const InstanceChange& change);
  void build_destroys();
  uint32_t destroy_group(const std::string& address);
  void order_groups();
  void release_group(uint32_t group);
  std::vector<uint32_t> groups_of(const DependencyList& dependencies, uint32_t own);
  void order_changes();
  void conclude(Planned& planned, bool good);
  bool others_have_moved(TaskId task, Destroy& destroy);

  bool await_provisioner_inputs(TaskId task, bool& failed);
  void run_managed(TaskId task, Planned& planned);
  void run_unchanged(TaskId task, const Value& value);
  void run_data(TaskId task, Planned& planned);
  void applied(TaskId task, Planned& planned, const Value& config, ApplyOutput output,
               std::chrono::steady_clock::time_point since);
  void finish_applied(TaskId task, Planned& planned, Value value, bool there, bool good,
                      std::chrono::steady_clock::time_point since);
  void run_destroy(TaskId task);
  void destroyed(TaskId task, ApplyOutput output, std::chrono::steady_clock::time_point since);
  void idle() override;
  void provision(Provisioning& provisioning);
  bool provision_created(TaskId task, Planned& planned, Value value, std::chrono::steady_clock::time_point since);
  bool provision_destroyed(TaskId task);
  ModuleId body_of_provisioners(const ResourceAddress& address);
  void tell_output();
  void refresh_metadata(ModuleInstance& module, uint32_t resource, uint32_t row);
  StateResource& state_resource(const ResourceAddress& address, NodeIndex node);
  InstanceObject new_object(ModuleInstance& module, uint32_t resource, const InstanceKey& key, Value value,
                            const Schema& type);
  StateInstance* recorded(const InstanceAddress& address);
  std::string set_aside(const InstanceAddress& address);
  void take_back(const InstanceAddress& address, const std::string& deposed);
  void give_up(TaskId task);
  bool stop_here();
  std::optional<StateWriter::Ticket> note_intent(provider::Provider& provider, const InstanceAddress& address,
                                                 std::string_view deposed, Action action);
  std::function<void()> apply_call(provider::Provider& provider, StateWriter::Ticket intent,
                                   std::shared_ptr<ApplyInput> input, std::shared_ptr<ApplyOutput> output);
  void after_operation(const InstanceAddress& address, std::string_view deposed, Action action);

  const Plan& plan_;
  StateWriter& writer_;
  ApplyResult& result_;
  std::unordered_map<std::string, Planned> planned_;  // by address
  std::vector<Destroy> destroys_;
  std::vector<DestroyGroup> groups_of_destroys_;
  std::unordered_map<std::string, uint32_t> group_index_;
  CreatedFirst created_first_;
  bool ordered_ = true;                                // by what the state recorded, beside values
  std::unordered_set<NodeIndex> replaced_;             // resources with instances that go, or are replaced
  std::unordered_map<ConfigIndex, bool> of_replaced_;  // whether a provider is configured from one of them
  std::vector<TaskId> late_;                           // reads of data sources in checks, which come last
  ProvisionerWorld provisioner_world_;
  std::unique_ptr<DestroyScope> destroy_scope_;  // made when first needed
  struct OutputLine {
    InstanceAddress address;
    std::string provisioner;
    std::string text;
  };
  class OutputQueue;
  std::mutex output_mutex_;
  std::vector<OutputLine> output_;  // of provisioners, not yet told to the observer
  bool changed_ = false;
  bool broken_ = false;  // the state cannot be recorded: nothing more is started
};

}  // namespace pravo::runtime
