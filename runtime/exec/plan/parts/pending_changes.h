// Which planned changes a data source or an ephemeral resource depends on, so that it has to wait for the apply.
#pragma once

#include <functional>
#include <optional>
#include <unordered_map>
#include <vector>

#include "runtime/exec/core/instance_table.h"
#include "runtime/exec/core/order.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

class PendingChanges {
 public:
  struct Orphan {
    const StateResource* resource = nullptr;
    const StateInstance* instance = nullptr;
  };
  // Whether the plan destroys the current object if that still exists. It is asked once its resource is complete.
  using IsOrphan = std::function<bool(const Orphan&)>;

  PendingChanges(const Order& order, const State& prior, InstanceTable& instances, IsOrphan is_orphan);

  // An instance of a managed resource is to be created, updated or replaced.
  void add(NodeIndex resource);
  // A data source gives what another root is about to change.
  void add_input(NodeIndex data) { mark_dependents(data); }
  // Whether a node, which may be kNoNode, has any of these or depends on one.
  bool is_affected(NodeIndex node) const { return node != kNoNode && affected_[node]; }
  void completed(NodeIndex resource) { completed_.push_back(resource); }

  // Whether such a change defers a reader whose dependencies are complete. If not, the destroy of any of `orphans`
  // does. A reader with `conditions` waits for every change that it depends on, which may be what makes them hold.
  bool defers(NodeIndex reader, const ModuleInstance& module, bool conditions, std::vector<Orphan>& orphans);

 private:
  void mark_dependents(NodeIndex first);
  void index_state();
  void find_orphans(NodeIndex node);

  const Order& order_;
  const State& prior_;
  InstanceTable& instances_;
  IsOrphan is_orphan_;
  std::vector<bool> changed_;         // by node
  std::vector<bool> affected_;        // by node: it has a change or an orphan, or depends on one
  std::vector<NodeIndex> completed_;  // since the last question
  // By resource; those that are no longer declared by the Module node around them. Made at the first question.
  std::optional<std::unordered_map<NodeIndex, std::vector<const StateResource*>>> recorded_;
  std::unordered_map<NodeIndex, std::vector<Orphan>> orphans_;
};

}  // namespace pravo::runtime
