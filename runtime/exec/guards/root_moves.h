// Writes the blocks that move objects from one root to another, where that keeps all of them unchanged.
#pragma once

#include "runtime/exec/guards/other_roots.h"

namespace pravo::runtime {

// What the matches mean for one root.
struct RootMoves {
  std::string blocks;             // `removed` and `import`, as source text; equal in all environments of a directory
  std::vector<Hazard> hazards{};  // that find_hazards_between() lacks, since it compares only two objects
  std::string obstacle{};         // sentences: why it gets no imports, and what to do
};

std::vector<RootMoves> find_moves_between(std::span<const RootObjects> roots);

}  // namespace pravo::runtime
