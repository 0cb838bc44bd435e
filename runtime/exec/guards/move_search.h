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
};

MatchedObjects match_objects(std::span<const RootObjects> roots);

}  // namespace pravo::runtime
