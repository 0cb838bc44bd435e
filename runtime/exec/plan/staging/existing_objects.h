// Keeps a round from harming the objects that exist, and that a later round may change or destroy.
#pragma once

#include <vector>

#include "runtime/exec/plan/staging/round.h"

namespace pravo::runtime {

// The changes that wait for their sake. It reports those that should wait but cannot.
// `required` is from required_changes().
std::vector<Obstacle> protect_existing_objects(const Round& round, const std::vector<bool>& required,
                                               Diagnostics& diags);

}  // namespace pravo::runtime
