// Replaces ir/base/stacks.cpp and side_by_side.cpp. There is one thread, and its stack is large enough for all work.
// A trap cannot be recovered, so the editor starts the server again.
#include <utility>

#include "ir/base/isolation.h"
#include "ir/base/side_by_side.h"
#include "ir/base/stacks.h"

namespace pravo {

void enable_crash_recovery() {}

void run_on_kept_stack(llvm::function_ref<void()> work) { work(); }

void run_on_new_stack(size_t /*bytes*/, bool /*recovers*/, llvm::function_ref<void()> work) { work(); }

// It throws, but callers ask for the number of processors first.
std::thread start_beside(std::function<void()> work) { return std::thread(std::move(work)); }

}  // namespace pravo
