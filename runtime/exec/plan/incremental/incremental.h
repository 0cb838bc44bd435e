// Lets the record of an object stand in for it if an earlier plan found no change, and reads those of these objects
// that a change or a condition turns out to depend on (docs/decisions/incremental-plans.md).
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include <llvm/ADT/DenseMap.h>

#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/incremental/no_op_keys.h"
#include "runtime/exec/plan/incremental/upstream.h"
#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// What the walks of one plan pass on to each other.
struct IncrementalRound {
  NoOpCache& cache;
  bool reuses = false;  // otherwise everything is read, and the cache is only brought up to date
  bool scouts = false;  // no provider is started, so no ephemeral resource is opened
  std::unordered_set<std::string> must_read{};
  bool again = false;  // a record did not do in place of its object, so the result of the walk is void
};

class Incremental {
 public:
  // An instance of a resource or data source, with its record from the configured provider.
  struct Subject {
    TaskId task = 0;
    const InstanceAddress& address;
    const Schema& type;
    const InstanceObject* record = nullptr;
    const Value& config;
  };
  struct StandIn {
    Value value;  // of the record, with its marks
    uint64_t stale = 0;
  };

  Incremental(const PlanParts& parts, IncrementalRound& round);

  bool reuses() const { return round_.reuses; }
  void add_provider(ConfigIndex index, const SchemaBlock& schema, const Value& config);
  // Before a provider is configured. False: it must not be, since the walk is void.
  bool admits_provider(ValueRef written, const Value& config);

  // Nothing: the object has to be read.
  Step<std::optional<StandIn>> look_up(const Subject& subject);
  // After a read. `read` is its record with a value, and null if the object changes.
  void remember(const Subject& subject, ConfigIndex provider, const InstanceObject* read);
  // While the values of its configuration are at hand.
  void changes(TaskId task, const Value& config);
  // Once the plan has all its changes, in the order in which they were added.
  void read_remaining_inputs();
  // Once the prior state is complete.
  void finish(Plan& plan);

 private:
  struct Unread {
    TaskId task;
    ConfigIndex provider;
    uint32_t change;  // of a managed object
    bool is_asked;
    const InstanceObject* record;  // null for a data source, whose record is in `data_`
    NoOp no_op;
  };
  struct UnreadData {
    Value config;
    Value recorded;
  };
  using InstanceId = std::tuple<uint32_t, uint32_t, uint32_t>;  // module, resource, row

  Step<ConfigIndex> find_provider(TaskId task);
  std::optional<NoOpKey> key_of(const Subject& subject, ConfigIndex provider, const InstanceObject& record,
                                const Value& value);
  void read_inputs(ValueRef value, bool is_known);
  void read_other_inputs(ValueRef instance);
  void read_upstream(NodeIndex node, const ModuleInstance& from);
  void read_dependencies(const InstanceChange& change);
  void read_import_inputs();
  void read_one_object_per_provider();
  bool has_changes() const;
  bool feeds_condition(TaskId task) const;
  bool is_stale(const Unread& unread, const ValuePart& part) const;
  void ask(uint32_t index);
  Step<> read(TaskId task, uint32_t index);
  void verify(uint32_t index, const Schema& type, const RefreshOutput& read);
  void start_again(TaskId task);

  const PlanParts& with_;
  IncrementalRound& round_;
  std::unordered_map<ConfigIndex, std::optional<std::string>> providers_;  // provider_digest()
  std::deque<Unread> unread_;
  llvm::DenseMap<InstanceId, uint32_t> unread_of_;
  std::unordered_map<uint32_t, UnreadData> data_;  // by index in `unread_`
  std::unordered_set<TaskId> missed_;
  std::vector<std::pair<InstanceAddress, InstanceObject>> verified_;
  // Of known values, and of those that may be unknown because an input is stale.
  ValueTracer known_tracer_;
  ValueTracer open_tracer_;
  UpstreamSearch upstream_;
  std::vector<bool> feeds_condition_;  // by node
};

// `identity` is null for a type without identities.
PlanOutput unread_no_op(const InstanceObject& record, const Value& value, const Schema* identity);
// What others see of a record: an attribute that is known to be stale is unknown, so whatever uses it is noticed.
Value without_stale(const Value& recorded, uint64_t stale);

}  // namespace pravo::runtime
