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
  bool is_proved = false;  // for each object that it moves
};

struct LikelyMoves {
  std::vector<LikelyMove> moves;
  std::vector<std::string> left_out;  // destroyed even with the moves; empty if there are no moves
};

// An object that nothing identifies moves only with its module or resource.
LikelyMoves likely_moves(const Plan& plan);
// Comment lines for a move that is not proved, or that may not fit other environments; else empty.
std::string move_caveat(const Plan& plan, const LikelyMove& move);
// The `moved` block, or the `$from` field, without a final line break.
std::string move_text(const Plan& plan, const LikelyMove& move);

}  // namespace pravo::runtime
