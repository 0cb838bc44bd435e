#include "ir/base/isolation.h"

#include <cstring>
#include <exception>
#include <typeinfo>

#include <fmt/format.h>
#include <llvm/Demangle/Demangle.h>
#include <llvm/Support/SaveAndRestore.h>

#include "ir/base/stacks.h"

namespace pravo {

namespace {

struct Isolation {
  const CancelFlag* cancel = nullptr;
  const Isolation* outer = nullptr;
  const char* failed_condition = nullptr;
  const char* failed_file = nullptr;
  int failed_line = 0;
};

thread_local Isolation* current_isolation = nullptr;

// Not derived from std::exception, so that no handler of a library's errors takes it.
struct WorkCancelled {};

// The stack may be that of another thread.
auto within(Isolation* isolation, llvm::function_ref<void()> work) {
  return [=] {
    const llvm::SaveAndRestore<Isolation*> scope(current_isolation, isolation);
    work();
  };
}

}  // namespace

IsolatedResult run_isolated(llvm::function_ref<void()> work, const CancelFlag* cancel) {
  using Kind = IsolatedResult::Kind;
  Isolation isolation{cancel, current_isolation};
  try {
    run_on_kept_stack(within(&isolation, work));
    return {};
  } catch (const WorkCancelled&) {
    return {Kind::Cancelled, {}};
  } catch (const WorkCrashed& crash) {
    if (isolation.failed_condition == nullptr) return {Kind::Failed, ::strsignal(crash.signal)};
    return {Kind::Failed,
            fmt::format("{} ({}:{})", isolation.failed_condition, isolation.failed_file, isolation.failed_line)};
  } catch (const std::exception& error) {
    // what() may quote the input.
    return {Kind::Failed, "uncaught " + llvm::demangle(fmt::format("_Z{}", typeid(error).name()))};
  } catch (...) {
    return {Kind::Failed, "uncaught exception"};
  }
}

void run_on_stack(size_t bytes, llvm::function_ref<void()> work) {
  run_on_new_stack(bytes, is_isolated(), within(current_isolation, work));
}

bool is_isolated() { return current_isolation != nullptr; }

void cancellation_point() {
  if (poll_for_cancellation != nullptr && is_isolated()) poll_for_cancellation();
  for (const Isolation* at = current_isolation; at != nullptr; at = at->outer)
    if (at->cancel != nullptr && at->cancel->load(std::memory_order_relaxed)) throw WorkCancelled();
}

void note_failed_check(const char* condition, const char* file, int line) {
  if (current_isolation == nullptr) return;
  current_isolation->failed_condition = condition;
  current_isolation->failed_file = file;
  current_isolation->failed_line = line;
}

}  // namespace pravo
