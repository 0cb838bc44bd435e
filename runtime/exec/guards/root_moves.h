// Matches what one root forgets or destroys with what another creates, and writes the blocks that move it instead.
#pragma once

#include "runtime/exec/guards/other_roots.h"

namespace pravo::runtime {

// What the matches mean for one root.
struct RootMoves {
  std::string blocks;             // `removed` and `import`, as source text; empty for a specification
  std::vector<Hazard> hazards{};  // that find_hazards_between() lacks, since it compares only two objects
  bool lacks_condition = false;   // so its imports are left out, with their `removed` blocks
};

std::vector<RootMoves> find_moves_between(std::span<const RootObjects> roots);

}  // namespace pravo::runtime
