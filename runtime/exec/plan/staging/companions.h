// The changes that could be applied now, but belong in a later round, with what is deferred.
#pragma once

#include <vector>

#include "runtime/exec/plan/staging/round.h"

namespace pravo::runtime {

// Whether a replacement may prove unnecessary once its arguments are known.
bool is_forced_by_unknowns(const InstanceChange& change);
// Whether an error of a round may go away if its subject waits too.
bool is_conflict_with_deferred(const Diagnostic& error);
// `diags` are those of the round. It adds the changes that should wait but cannot.
std::vector<Obstacle> find_companions(const Round& round, Diagnostics& diags);

}  // namespace pravo::runtime
