// Gives the records of the prior state the addresses that the configuration has for them now, before anything is read.
#pragma once

#include "runtime/exec/plan/moves/group_moves.h"
#include "runtime/exec/plan/moves/path_changes.h"
#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

class Moves {
 public:
  explicit Moves(const PlanParts& parts) : with_(parts) {
    if (parts.has_paths) paths_.emplace(parts.context.program, parts.graph, parts.configs, parts.builder);
  }

  // False after an error.
  bool apply();
  bool are_all_selected() const;
  // A round records all moves, also those of the objects that it defers. False after an error.
  bool can_defer() const;
  void note_deferred(Deferrals& deferrals) const;

  std::span<const passes::MoveStatement> statements() const { return moves_; }
  const MoveRecord& record() const { return moved_; }
  // Null unless PlanParts::has_paths.
  PathChanges* paths() { return paths_ ? &*paths_ : nullptr; }
  const GroupMoves* groups() const { return group_moves_ ? &*group_moves_ : nullptr; }

  std::string previous_address(const InstanceAddress& now) const;
  // What an object was before a `moved` block gave it another type; else null.
  const SourceType* source_type(const InstanceAddress& address) const;
  // As PathChanges::earlier_instance().
  ConfigIndex earlier_provider(const ResourceAddress& address) {
    return paths_ ? paths_->earlier_instance(address) : kNoConfig;
  }

 private:
  const PlanParts& with_;
  std::vector<passes::MoveStatement> moves_;
  MoveRecord moved_;
  std::optional<GroupMoves> group_moves_;
  std::optional<PathChanges> paths_;
};

// "`a`, `b` and 3 more"
std::string name_some(std::vector<std::string> names);

}  // namespace pravo::runtime
