// The objects of a plan that a pre-flight rule compares a value with, and the dependencies between them.
#pragma once

#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/plan/plan.h"
#include "runtime/preflight/object_index.h"

namespace pravo::preflight {

class RelatedObjects final : public ObjectIndex {
 public:
  RelatedObjects(const runtime::Plan& plan, const passes::Order& order)
      : ObjectIndex(plan.changes), plan_(plan), order_(order) {}

  // Directly or indirectly, in the configuration.
  bool depends_on(passes::NodeIndex node, const Change& other) { return reaches(node_of(other), node); }
  // A provisioner may make any change that the plan does not show.
  bool runs_provisioners() { return !provisioned().empty(); }
  bool follows_provisioner(passes::NodeIndex node);

 private:
  const Change* new_parent(const std::string& type, const Change& child) override;
  passes::NodeIndex node_of(const Change& change);
  bool reaches(passes::NodeIndex source, passes::NodeIndex dependent);
  const std::unordered_set<passes::NodeIndex>& provisioned();

  const runtime::Plan& plan_;
  const passes::Order& order_;
  std::unordered_map<const Change*, passes::NodeIndex> nodes_;
  std::unordered_map<passes::NodeIndex, std::vector<bool>> dependents_;
  std::optional<std::unordered_set<passes::NodeIndex>> provisioned_;
};

}  // namespace pravo::preflight
