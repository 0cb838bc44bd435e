// Decides when ephemeral resources are closed; it calls no provider. Whatever needs one by configuration holds it: a
// resource until its operations are done, a provider until it has ended. One instance of many is closed earlier if the
// configuration shows which users it is for.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "runtime/exec/core/instance_table.h"
#include "runtime/exec/core/selection.h"
#include "runtime/exec/providers/provider_pool.h"

namespace pravo::runtime {

class EphemeralLifetimes {
 public:
  using Id = uint32_t;  // of an instance, counted from 0
  // An ephemeral resource, configured with the values of this run or with those of the prior state (see ProviderUse).
  struct Use {
    NodeIndex node = kNoNode;
    bool recorded = false;
    friend bool operator<(Use a, Use b) { return std::tie(a.node, a.recorded) < std::tie(b.node, b.recorded); }
  };
  enum class Phase : uint8_t { Unopened, Opening, Open, Closing, Ended };
  struct Instance {
    Use use;
    ModuleInstance* module = nullptr;
    uint32_t resource = 0;
    uint32_t row = 0;
    Phase phase = Phase::Unopened;
    bool claimed = false;   // it keeps its provider running
    uint32_t sequence = 0;  // in the order of opening
  };
  class Actions {
   public:
    virtual ~Actions() = default;
    virtual void hold_provider(ProviderUse use) = 0;
    virtual void release_provider(ProviderUse use) = 0;
    // Must call closing(), and then closed(), at once or later.
    virtual void close(Id id) = 0;
  };

  EphemeralLifetimes(Order& order, InstanceTable& table, Actions& actions)
      : order_(order), table_(table), actions_(actions) {}

  // --- instances
  Id add(ModuleInstance& module, uint32_t resource, uint32_t row, bool recorded);
  std::optional<Id> find(const ModuleInstance& module, uint32_t resource, uint32_t row, bool recorded) const;
  const Instance& operator[](Id id) const { return instances_[id]; }
  const std::vector<Id>& instances_of(Use use) { return holds_[use].instances; }
  ProviderUse provider_of(Use use) const { return {order_.config_of(use.node), use.recorded}; }

  // --- holders
  // Every selected resource holds those that it uses, and so do checks, outputs and conditions.
  void hold_for_users(const Selection& selection);
  void user_instance_done(ModuleInstance& module, uint32_t resource, uint32_t row);
  void user_done(NodeIndex resource);
  void provider_held(ProviderUse use);
  void provider_ended(ProviderUse use);
  void hold(Use use);
  // Takes effect at the next close_released().
  void release(Use use);
  bool is_held(Use use) { return holds_[use].count > 0; }
  // Closes what has lost its last holder, in reverse order of opening.
  void close_released();

  // --- phases
  void claim(Id id);
  void opening(Id id) { instances_[id].phase = Phase::Opening; }
  // The provider has answered; without `has_lease` there is nothing to close.
  void opened(Id id, bool has_lease);
  // Once its value is published: its users may have failed meanwhile.
  void close_if_unneeded(Id id);
  // It will not be opened. Takes effect at the next close_released().
  void abandon(Id id);
  void closing(Id id) { instances_[id].phase = Phase::Closing; }
  void closed(Id id);

  // Resources that were closed since the last call and whose values nothing will read again.
  std::vector<NodeIndex> take_dead() { return std::exchange(dead_, {}); }
  bool is_active(Use use) { return holds_[use].active; }
  // The providers that are configured from `use`, directly or through other ephemeral resources.
  std::vector<ProviderUse> dependent_providers(Use use);
  // Whether one that depends on the resource is open, or is being closed.
  bool has_open_dependent(NodeIndex resource) const;

  // --- the end of the walk, in this order
  void release_late_inputs();
  void release_late_providers();
  // No user runs any more. Returns how many holds each provider still has from here, by ProviderUse::index().
  std::map<uint32_t, uint32_t> end_users();
  void drop_holds();

 private:
  struct Holds {
    uint32_t count = 0;
    bool active = false;  // it holds its provider and its own inputs
    uint32_t busy = 0;    // instances that are open or about to be
    std::vector<Id> instances;
    std::vector<NodeIndex> partial;  // the holders whose instances each need only some of its instances
  };
  using Key = std::tuple<bool, uint32_t, uint32_t, uint32_t>;  // recorded, module instance, resource, row

  void hold(Use use, NodeIndex user);
  void release(Use use, NodeIndex user);
  void deactivate(Use use);
  void hold_for_late_readers();
  void release_inputs_of(NodeIndex ephemeral);
  void close_in_reverse(std::vector<Id> ids);
  void find_unneeded(NodeIndex ephemeral, ModuleInstance& module, uint32_t user_resource, uint32_t user_row,
                     std::vector<Id>& out);
  bool is_by_key(NodeIndex user, NodeIndex ephemeral, const ModuleInstance& module);
  bool is_needed(const Instance& e);
  bool is_needed_by(NodeIndex user, const Instance& e);
  bool is_unfinished(NodeIndex user, const ModuleInstance& module, uint32_t row);

  Order& order_;
  InstanceTable& table_;
  Actions& actions_;
  std::deque<Instance> instances_;
  std::map<Key, Id> index_;
  std::map<Use, Holds> holds_;
  std::vector<Use> released_;
  std::vector<NodeIndex> dead_;
  std::vector<ProviderUse> late_providers_;
  std::map<NodeIndex, std::vector<NodeIndex>> late_inputs_;  // needed to open each resource that is read last
  uint32_t opened_ = 0;
  bool users_hold_ = false;
};

}  // namespace pravo::runtime
