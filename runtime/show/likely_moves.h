// Finds the destroys and creates of a plan that look like one object under a new address.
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

std::vector<LikelyMove> likely_moves(const Plan& plan);
// The `moved` block, or the `$from` field, without a final line break.
std::string move_text(const Plan& plan, const LikelyMove& move);

}  // namespace pravo::runtime
