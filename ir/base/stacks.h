// The stacks on which isolated work runs. tools/wasm has another implementation.
#pragma once

#include <cstddef>

#include <llvm/ADT/STLFunctionalExtras.h>

namespace pravo {

// Not derived from std::exception, so that no handler of a library's errors takes it.
struct WorkCrashed {
  int signal;
};

// Both wait for `work`, and pass on its exceptions. After enable_crash_recovery(), a fatal signal in the first becomes
// a WorkCrashed, as does one in the second if it `recovers`.
void run_on_kept_stack(llvm::function_ref<void()> work);
void run_on_new_stack(size_t bytes, bool recovers, llvm::function_ref<void()> work);

}  // namespace pravo
