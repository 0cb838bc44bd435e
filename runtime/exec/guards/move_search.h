// Matches what one root forgets or destroys with what another creates (docs/decisions/same-object.md).
#pragma once

#include <utility>

#include "runtime/exec/guards/other_roots.h"

namespace pravo::runtime {

using RootMove = std::pair<ObjectOfRoot, ObjectOfRoot>;  // old, new

struct MatchedObjects {
  std::vector<RootMove> moves;
  // Each object that has no single partner, with the creates that it fits.
  std::vector<std::pair<ObjectOfRoot, std::vector<ObjectOfRoot>>> lookalikes{};
  // Destroys and creates of one block that have no partner, in roots with different workspaces that nothing declares.
  std::vector<RootMove> in_other_workspaces{};
};

MatchedObjects match_objects(std::span<const RootObjects> roots);

}  // namespace pravo::runtime
