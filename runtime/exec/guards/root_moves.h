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
  bool is_complement = false;  // not all environments can be listed, so the sets have those that need not wait
};
// It gets all moves from one directory to another, of which there is at least one.
using FindWaiting = llvm::function_ref<WaitingEnvironments(std::span<const RootMove>)>;

std::vector<RootMoves> find_moves_between(std::span<const RootObjects> roots, FindWaiting find_waiting);

// The hazards of each root in a destroy, which forgets what a `removed` block names, and imports nothing.
std::vector<std::vector<Hazard>> find_unfinished_moves(std::span<const RootObjects> roots);

}  // namespace pravo::runtime
