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
#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/ephemeral/ephemeral_lifetimes.h"
#include "runtime/exec/ephemeral/instance_steps.h"
#include "runtime/exec/ephemeral/openings.h"
#include "runtime/exec/providers/provider_lifetimes.h"
#include "runtime/plan/operations.h"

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

  // --- providers that are configured from them, and the age of all providers
  bool limits_age() const { return applying_ && with_.context.ephemeral_max_age.has_value(); }
  // The open instances that an evaluated value was computed from.
  OpeningList sources_of(Interpreter& interpreter, ValueRef value, bool recorded);
  // These two first reopen the sources that are too old. The second then leaves a running provider to be started anew.
  Step<> start_provider(TaskId task, ProviderUse use, OpeningList sources);
  Step<> replace_stale_provider(TaskId task, ProviderUse use);
  // Between these two, the provider instance that a task has got keeps running, even if it is replaced.
  void begin_provider_use(TaskId task, ProviderUse use);
  void end_provider_uses(TaskId task);
  void provider_ended(ProviderUse use);
  // For the errors of a provider: its sources and their age.
  std::vector<DiagnosticNote> age_notes(ProviderUse use, std::optional<TaskId> task);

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
    bool held_to_open = false;         // and no longer
    bool asked_last = false;           // a check or an output needs it, if nobody else does
    bool left = false;                 // nobody needed it
    std::shared_ptr<Opening> opening;  // the latest
    EventId reopened = kNoEvent;       // while it is being opened again
    uint8_t unused_reopenings = 0;
    Row recorded;  // with recorded values; others have theirs in the walk's groups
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
  Step<> call_open(Instance& e, const Value& config);
  provider::OpenContext open_context(const Instance& e, const Value& config);
  bool is_valid(const Instance& e, const Value& config);
  void opened(const std::shared_ptr<Opening>& opening, const Value& config, OpenOutput output);
  void finish(Instance& e, Value value);
  void note_lasting_login(const Opening& opening, const Value& result);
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
  void call_close(const std::shared_ptr<Opening>& opening, std::function<void()> then);
  void forget_values_of(Interpreter& interpreter, NodeIndex ephemeral);
  bool report(const Opening& opening, provider::Messages messages, std::string_view what, bool as_warnings);
  void tell_progress();
  void lose(Instance& e);
  void open_for_last();
  void leave_unneeded();

  // --- ephemerals_reopen.cpp
  // A resource for which the value must stay the same; kNoNode if it only configures providers.
  NodeIndex pinning_user(NodeIndex ephemeral);
  bool is_too_old(std::chrono::steady_clock::time_point since) const;
  bool is_stale(const Opening& opening);
  Step<> await_fresh(TaskId task, const OpeningList& sources);
  void note_used(const OpeningList& sources);
  Step<> reopen(Instance& e);
  void finish_reopening(Instance& e, std::shared_ptr<Opening> opening, const Value& value);
  void end_replaced();

  const Collaborators with_;
  Order& order_;
  const bool applying_;
  EphemeralLifetimes lifetimes_;
  std::deque<Instance> instances_;  // by Id
  std::unordered_map<TaskId, uint32_t> of_task_;
  std::vector<std::weak_ptr<Opening>> of_lease_;  // in the order of opening
  Openings openings_{order_.configs};
  std::vector<NodeIndex> pinning_users_;  // by node, computed on demand
  std::vector<Ask> asks_;
  Opens opens_ = Opens::Now;
  std::unique_ptr<RecordedEffects> recorded_effects_;
  const std::shared_ptr<Progress> progress_ = std::make_shared<Progress>();
  Leases leases_;
  bool keeps_closed_ = false;
  bool has_noted_login_ = false;
};

}  // namespace pravo::runtime
