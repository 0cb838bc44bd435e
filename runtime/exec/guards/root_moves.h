// Writes the blocks that move objects from one root to another, where that keeps all of them unchanged.
#pragma once

#include <set>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "runtime/exec/guards/move_search.h"

namespace pravo::runtime {

// What the matches mean for one root.
struct RootMoves {
  std::string blocks;             // `removed` and `import`, as source text; equal in all environments of a directory
  std::vector<Hazard> hazards{};  // that find_hazards_between() lacks, since it compares only two objects
  std::string obstacle{};         // sentences: why it gets no imports, and what to do
};

// The environments that have moving objects too, and get no imports, as values of each root's EnvironmentSelector.
struct WaitingEnvironments {
  std::set<std::string> in_old, in_new;
};
// It gets all moves from one directory to another, of which there is at least one.
using FindWaiting = llvm::function_ref<WaitingEnvironments(std::span<const RootMove>)>;

std::vector<RootMoves> find_moves_between(std::span<const RootObjects> roots, FindWaiting find_waiting);

}  // namespace pravo::runtime
