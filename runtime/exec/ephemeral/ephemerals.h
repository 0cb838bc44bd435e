// Opens the ephemeral resources of a walk on demand, each instance in a task of its own, and renews and closes them.
// EphemeralLifetimes decides when to close.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "runtime/exec/core/completion.h"
#include "runtime/exec/core/reporter.h"
#include "runtime/exec/core/task_table.h"
#include "runtime/exec/ephemeral/ephemeral_lifetimes.h"
#include "runtime/exec/ephemeral/instance_steps.h"
#include "runtime/exec/ephemeral/leases.h"
#include "runtime/exec/providers/provider_lifetimes.h"
#include "runtime/plan/operations.h"
#include "runtime/support/left_behind.h"

namespace pravo::runtime {

class Ephemerals : private EphemeralLifetimes::Actions {
 public:
  struct Collaborators {
    const RunContext& context;
    Diagnostics& diags;
    InstanceSteps& steps;
    Interpreter& interpreter;
    StateEffects& prior;
    Scheduler& scheduler;
    TaskTable& tasks;
    InstanceTable& table;
    Completion& completion;
    ProviderLifetimes& providers;
    Reporter& reporter;
  };
  Ephemerals(const Collaborators& with, bool applying);
  ~Ephemerals() override;
  Ephemerals(const Ephemerals&) = delete;
  Ephemerals& operator=(const Ephemerals&) = delete;

  // False: the configuration has none.
  bool any() const { return order_.uses.any(); }
  EphemeralLifetimes& lifetimes() { return lifetimes_; }

  // --- opening
  // With `only_for_plan`, one that only write-only attributes take stays unknown.
  void found(ModuleInstance& module, uint32_t resource, uint32_t row, bool only_for_plan);
  // What becomes of an ephemeral resource that the running task asks for. Values that are only passed on open nothing;
  // a check can wait until nobody else will.
  enum class Opens : uint8_t { Now, Last, Never };
  void set_opens(Opens opens) { opens_ = opens; }
  // An evaluation needs the value of an instance that is not there yet, and waits for `event`.
  void asked(ModuleInstance& module, uint32_t resource, uint32_t row, EventId event);
  struct Ask {
    uint32_t instance;
    EventId event;
  };
  // Those since the last call.
  std::vector<Ask> take_asks() { return std::exchange(asks_, {}); }
  // What of `waiting` a task waits for now. What it asked for is opened when nothing else is missing: a lease should
  // not run while a database is being made.
  std::vector<EventId> open_if_last(TaskId task, std::span<const Ask> asks, std::vector<EventId> waiting);
  // Before anything is opened for an instance, for its provider or its conditions either: waits for the other values of
  // its configuration. False: the task waits.
  bool await_other_values(TaskId task);
  // Whether evaluating a value asks for one.
  bool are_in(const ModuleInstance& module, InstId value) {
    return any() && !order_.uses.of_value(module.static_module, value).empty();
  }
  // Instances that are found from now on stay unknown.
  void keep_closed() { keeps_closed_ = true; }
  // The task of an instance.
  void run(TaskId task);
  // Opens what the depends_on and the postconditions of an instance name. False: the task waits for that.
  bool await(TaskId task);

  // --- while they are open
  // Tells what happened to leases, and keeps from starting what depends on one that is lost.
  void take_news();
  // Lets go the values of those that are closed, and what was made of them. Not while a value is being computed.
  void forget_closed();

  // --- the end of the walk
  // Whether it is no fault that a task never ran: it waits for what nobody needed.
  bool may_leave(TaskId task) const;
  // Looks at those that nobody needed, without opening them, and lets go on who waited for them.
  void settle();
  // Closes everything.
  void end();

  // Values as they were recorded, with ephemeral resources opened for them.
  EffectSource& recorded_effects();

 private:
  class RecordedEffects;
  using Id = EphemeralLifetimes::Id;
  using Use = EphemeralLifetimes::Use;
  using Phase = EphemeralLifetimes::Phase;
  struct Instance {
    Id id = 0;
    Use use;
    ModuleInstance* module = nullptr;
    uint32_t resource = 0;
    uint32_t row = 0;
    TaskId task = 0;
    bool parked = true;  // its task is held
    bool wanted = false;
    bool held_to_open = false;        // and no longer
    bool asked_last = false;          // a check or an output needs it, if nobody else does
    bool left = false;                // nobody needed it
    std::optional<Leases::Id> lease;  // once it was opened
    LeftBehind::Open* noted = nullptr;
    Row recorded;  // with recorded values; others have theirs in the walk's groups
    Value secret;  // what messages must not show
  };

  // Lines from the threads of open resources.
  struct Progress {
    struct Line {
      Id instance;
      std::string text;
      Value config;  // for redaction
    };
    std::mutex mutex;
    std::vector<Line> lines;
  };

  // --- ephemerals.cpp
  uint32_t add(ModuleInstance& module, uint32_t resource, uint32_t row, bool recorded);
  EffectResult recorded_instance(ModuleInstance& module, uint32_t resource, uint32_t row);
  void park(Instance& e);
  void unpark(Instance& e);
  void want(uint32_t index);
  void want_for(TaskId task, uint32_t index);
  Step<std::vector<uint32_t>> find_instances(TaskId task, NodeIndex ephemeral);
  Step<std::vector<ModuleInstance*>> find_modules(TaskId task, NodeIndex ephemeral);
  Step<> open(Instance& e);
  provider::OpenContext open_context(const Instance& e, const Value& config);
  bool is_valid(const Instance& e, const Value& config);
  void opened(uint32_t index, const Value& config, OpenOutput output, std::chrono::steady_clock::time_point since);
  void finish(Instance& e, Value value);
  void give_up(Instance& e);
  void fail(Instance& e);
  Row& row(Instance& e) { return e.use.recorded ? e.recorded : with_.table.group(*e.module, e.resource).rows[e.row]; }
  // The provider instance that has opened it.
  ProviderUse provider_of(const Instance& e) const {
    return {with_.steps.provider_instance(e.task, order_.config_of(e.use.node)), e.use.recorded};
  }
  const ResourceInfo& info(const Instance& e) const { return e.module->body().resources[e.resource]; }
  InstanceAddress address(const Instance& e) {
    return instance_address(with_.interpreter, *e.module, e.resource, e.row);
  }
  NodeIndex node(const ModuleInstance& module, uint32_t resource) const {
    return order_.graph.resource(module.static_module, resource);
  }
  const Schema* schema(const ResourceInfo& info) {
    return resource_schema(with_.providers.registry(), with_.context.program, info);
  }

  // --- ephemerals_close.cpp
  void hold_provider(ProviderUse use) override { with_.providers.hold(use); }
  void release_provider(ProviderUse use) override { with_.providers.release(use); }
  void close(Id id) override;
  bool report(const Instance& e, provider::Messages messages, std::string_view what);
  void tell_progress();
  void lose(Instance& e);
  void open_for_last();
  void leave_unneeded();

  const Collaborators with_;
  Order& order_;
  const bool applying_;
  EphemeralLifetimes lifetimes_;
  std::deque<Instance> instances_;  // by Id
  std::unordered_map<TaskId, uint32_t> of_task_;
  std::vector<uint32_t> of_lease_;  // the instance of each, in the order of opening
  std::vector<Ask> asks_;
  Opens opens_ = Opens::Now;
  std::unique_ptr<RecordedEffects> recorded_effects_;
  const std::shared_ptr<Progress> progress_ = std::make_shared<Progress>();
  Leases leases_;
  bool keeps_closed_ = false;
};

}  // namespace pravo::runtime
