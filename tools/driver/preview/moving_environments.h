// What a move between roots must know of their environments: an id belongs to one, and a block applies to all.
#pragma once

#include <set>
#include <span>
#include <string>

#include "ir/base/environment.h"
#include "runtime/exec/guards/root_moves.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

// Only what `pravoc.hcl` declares proves that the other environments differ.
runtime::EnvironmentSelector selector_of_environment(const Run& run, const runtime::Plan& plan);

// A runtime::FindWaiting. An environment waits unless its state of the old root shows that it lacks the objects.
runtime::WaitingEnvironments find_waiting_environments(std::span<const runtime::RootMove> moves,
                                                       const Environment& process);

// For RootObjects::awaited_types. An import that is only for other environments counts too.
std::set<std::string> awaited_types(const Run& run, const runtime::State& state);

}  // namespace pravo::driver
