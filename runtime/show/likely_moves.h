// The moves that would keep the objects of a plan's renames.
#pragma once

#include <string>
#include <vector>

#include "runtime/plan/plan.h"

namespace pravo::runtime {

// Of an instance, or of a resource or module that moves as a whole.
struct LikelyMove {
  std::string from;
  std::string to;
};

struct LikelyMoves {
  std::vector<LikelyMove> moves;
  std::vector<std::string> left_out;  // destroyed even with the moves; empty if there are no moves
};

// An object that nothing identifies moves only with its module or resource.
LikelyMoves likely_moves(const Plan& plan);
// The `moved` block, or the `$from` field, without a final line break.
std::string move_text(const Plan& plan, const LikelyMove& move);

}  // namespace pravo::runtime
