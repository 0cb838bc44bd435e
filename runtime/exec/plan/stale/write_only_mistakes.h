// Reports a change that does not do with a write-only argument what its author expects.
#pragma once

#include <set>
#include <utility>

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

class WriteOnlyMistakes {
 public:
  explicit WriteOnlyMistakes(const PlanParts& parts) : with_(parts) {}

  // Returns InstanceChange::write_only.
  std::vector<std::string> check(NodeIndex resource, const InstanceChange& change, const SchemaBlock& schema,
                                 const Value& config);

 private:
  const PlanParts& with_;
  std::set<std::pair<NodeIndex, std::string>> reported_;  // once for all instances of a block
};

}  // namespace pravo::runtime
