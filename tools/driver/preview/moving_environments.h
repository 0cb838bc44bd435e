// What a move between roots must know of their environments: an id belongs to one, and a block applies to all.
#pragma once

#include <span>
#include <string>

#include "ir/base/environment.h"
#include "runtime/exec/guards/root_moves.h"

namespace pravo::driver {

// Only what `pravoc.hcl` declares proves that the other environments differ.
runtime::EnvironmentSelector selector_of_environment(const std::string& directory, const runtime::Plan& plan);

// A runtime::FindWaiting. An environment waits unless its state of the old root shows that it lacks the objects.
runtime::WaitingEnvironments find_waiting_environments(std::span<const runtime::RootMove> moves,
                                                       const Environment& process);

}  // namespace pravo::driver
