// Whether an edit or a command asks for a destroy (docs/decisions/stopping-losses.md).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/exec/guards/finished_plan.h"
#include "runtime/plan/rename.h"

namespace pravo::runtime {

struct SideEffect {
  std::string cause;    // what the plan's own reason does not tell; may be empty
  std::string to_keep;  // how to avoid the destroy
};

class SideEffects {
 public:
  explicit SideEffects(const FinishedPlan& with);

  // Nothing if the destroy is asked for.
  std::optional<SideEffect> of(const InstanceChange& destroy) const;

 private:
  std::optional<SideEffect> of_replacement(const InstanceChange& destroy) const;
  std::optional<SideEffect> of_undeclared(const InstanceChange& destroy) const;
  std::optional<SideEffect> of_dropped_key(const InstanceChange& destroy) const;
  bool has_predecessor(const InstanceAddress& created) const;
  bool has_switching_user(const InstanceChange& destroy, const InstanceChange& create) const;
  std::set<std::string> fallen_back(const InstanceChange& destroy) const;
  const InstanceChange* likely_successor(const InstanceChange& destroy) const;

  struct BlockChanges {
    std::set<InstanceKey> dropped;  // the outermost key of each
    size_t created = 0;
    size_t kept = 0;
    std::set<std::string_view> new_names;  // that an instance gets in this plan
  };

  const FinishedPlan& with_;
  std::set<std::string_view> gone_types_;       // of the deleted blocks
  std::map<std::string, BlockChanges> blocks_;  // by static address
  // By recorded dependency: the blocks that are still declared, and by key the deleted objects whose names a
  // neighbour takes.
  std::map<std::string_view, std::set<NodeIndex>> users_;
  std::map<std::pair<std::string_view, InstanceKey>, const InstanceChange*> shifted_users_;
  bool is_foreign_ = false;                                            // the state seems to be that of another root
  std::multimap<NameScope, const InstanceChange*> new_block_creates_;  // that no rename explains
};

// For ReviewRecord::defaulted.
std::optional<std::set<std::string>> variables_to_record(const FinishedPlan& with);

}  // namespace pravo::runtime
