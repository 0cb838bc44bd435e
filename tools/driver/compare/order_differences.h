// Finds the operations that pravoc may start earlier than the peer. Waiting longer is no difference.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/compare/apply_graph.h"
#include "tools/driver/compare/difference.h"

namespace pravo::compare {

struct SharedOperation {
  Operation operation;
  std::string verb;
};

// The operations on the objects for which both programs plan the same actions.
std::vector<SharedOperation> shared_operations(const ChangesByAddress& peer, const ChangesByAddress& ours);

// At most one difference for each operation. Both graphs must have all operations.
std::vector<Difference> order_differences(const std::vector<SharedOperation>& operations, const ApplyGraph& peer,
                                          const ApplyGraph& ours);

}  // namespace pravo::compare
