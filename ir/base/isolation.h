// Work that can be cancelled, and whose internal errors do not end the process
// (docs/decisions/language-server-isolation.md). Only the language server uses it.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

namespace pravo {

// Any thread may set it while the work runs.
using CancelFlag = std::atomic<bool>;

struct IsolatedResult {
  enum class Kind : uint8_t { Done, Cancelled, Failed };
  Kind kind = Kind::Done;
  std::string failure;  // what went wrong; never holds a value
};

// Installs the handlers of fatal signals for the process. Without them run_isolated() contains only exceptions.
void enable_crash_recovery();

// Runs `work` on a thread of its own and waits for it. After a fatal signal no destructor of its frames has run, so the
// caller must discard whatever `work` was changing. Calls may nest; an inner one also sees the outer flag.
IsolatedResult run_isolated(llvm::function_ref<void()> work, const CancelFlag* cancel = nullptr);

// Runs `work` on a stack of the given size. Exceptions, cancellation and recovered crashes reach the caller.
void run_on_stack(size_t bytes, llvm::function_ref<void()> work);

// Isolated work must not start helper threads: a crash or a cancellation would leave them running.
bool is_isolated();

// Unwinds to run_isolated() if the work was cancelled. Does nothing elsewhere.
void cancellation_point();

// A program with one thread sets its flags in this function, which each cancellation point of isolated work calls.
inline void (*poll_for_cancellation)() = nullptr;

// Called by a failed PRAVOC_CHECK, so that the result can name it.
void note_failed_check(const char* condition, const char* file, int line);

}  // namespace pravo
