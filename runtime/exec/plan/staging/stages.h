// Decides for the changes of a round: now, in a later round with what is deferred, or refused.
#pragma once

#include <vector>

#include "runtime/exec/plan/staging/round.h"

namespace pravo::runtime {

// Whether a replacement may prove unnecessary once its arguments are known.
bool is_forced_by_unknowns(const InstanceChange& change);
// What is in neither part is applied now.
struct Stages {
  std::vector<Obstacle> later;
  // Of changes that should wait but cannot. Errors refuse the round, unless `later` leads to another walk.
  Diagnostics findings;
};

// It calls no provider, and changes nothing.
Stages assign_stages(const Round& round);

}  // namespace pravo::runtime
