// The address of a specification's object is its path alone, so the state may hold one thing at a path where the
// specification now declares another. The old object is then superseded: its record moves to an address that no
// specification can declare, in the plan's prior state. That state is written before any change, and from then on the
// two objects have a record each, however the run ends.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "passes/order/statement.h"
#include "runtime/exec/core/order.h"
#include "runtime/plan/plan_builder.h"
#include "runtime/state/apply_moves.h"
#include "runtime/state/paths.h"

namespace pravo::runtime {

class PathChanges {
 public:
  PathChanges(const Program& program, const DependencyGraph& graph, ProviderConfigs& configs, PlanBuilder& builder)
      : program_(program), graph_(graph), configs_(configs), builder_(builder) {}

  // Supersedes what does not fit its path, and brings back what fits again. `moved` exempts objects that a provider
  // is about to convert.
  void settle_paths(const MoveRecord& moved);
  // The same when a resource with a pattern has got its keys.
  void settle_instances(NodeIndex resource, const MoveRecord& moved);
  // Gives the ends of moves the types that their addresses lack.
  void resolve_moves(std::vector<passes::MoveStatement>& moves);
  // Takes a provider instance that is gone for renamed if all of its remaining resources now use one new instance.
  void follow_renamed_instances();

  // The instance that recorded an object, if it is still there and its resource now uses another one; else kNoConfig.
  ConfigIndex earlier_instance(const ResourceAddress& address);
  // For an object that its resource's new provider instance does not find: the earlier one has to destroy it. The
  // record at the path stays, since the walk refers to it.
  void supersede_unreachable(const ResourceAddress& address);

  // When the prior state is complete.
  void finish(Diagnostics& diags);

  // The address that a record had before the run; empty if it is the same.
  std::string previous_address(const std::string& address) const;

 private:
  bool fits(const StateResource& record, NodeIndex node) const;
  ConfigIndex configured_instance(NodeIndex node) const;
  std::string reserve_superseded_address(const StateResource& record, std::string why);
  void set_destroy_order(const std::string& address, NodeIndex node);
  void bring_back_fitting();

  const Program& program_;
  const DependencyGraph& graph_;
  ProviderConfigs& configs_;
  PlanBuilder& builder_;
  State& prior_ = builder_.prior();
  PathRenames previous_;
  PathRenames unreachable_;                     // by path
  std::map<std::string, std::string> reasons_;  // by superseded address
};

}  // namespace pravo::runtime
