// The changes that a round cannot leave to a later one.
#pragma once

#include <vector>

#include "runtime/exec/plan/staging/round.h"

namespace pravo::runtime {

// By index in Plan::changes. They are what the deferred blocks wait for, what uses an object that those destroy, what
// they trigger, what frees a name that they take, what gets the same generated secret, and the dependencies of all
// these. A block is required as a whole.
std::vector<bool> required_changes(const Round& round);

}  // namespace pravo::runtime
