// Follows the recorded paths of a specification through the `$from` fields of its groups and objects.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "passes/order/statement.h"
#include "runtime/backend/unconfirmed.h"
#include "runtime/exec/core/order.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

class GroupMoves {
 public:
  explicit GroupMoves(std::vector<passes::MoveStatement> moves);

  // The moves of single objects: the declared ones, and one for each object that was in a group that has moved.
  // `unconfirmed` may be null.
  std::vector<passes::MoveStatement> expand(const DependencyGraph& graph, const State& state,
                                            const std::vector<ImportCandidate>* unconfirmed, Diagnostics& diags) const;
  // The group that protects an undeclared object, under its present name or an earlier one. Null if there is none.
  const GroupProtection* protection_of(const std::string& path, std::string_view type,
                                       std::span<const GroupProtection> groups) const;

 private:
  struct Successor {
    std::string path;
    size_t move = 0;  // the last one on the way
  };
  using Origins = std::map<std::string, size_t, std::less<>>;

  // The paths that chains of moves lead to, those of inner moves first. A chain has each destination once, and none
  // of `used`.
  std::vector<Successor> successors(const std::string& path, std::vector<std::string_view> used = {}) const;
  void follow(const std::string& path, std::vector<std::string_view>& used, std::vector<Successor>& found) const;

  std::vector<passes::MoveStatement> moves_;
  Origins origins_;
  // An origin names the groups around it as they were called at the time, and a record may be older than that. Both
  // meet under the later names, which are here.
  Origins later_origins_;
  std::vector<size_t> in_elements_;  // moves between patterns
};

}  // namespace pravo::runtime
