#include "ir/base/isolation.h"

#include <pthread.h>

#include <csignal>
#include <cstring>
#include <exception>
#include <memory>
#include <system_error>
#include <typeinfo>

#include <fmt/format.h>
#include <llvm/Demangle/Demangle.h>
#include <llvm/Support/CrashRecoveryContext.h>

namespace pravo {

namespace {

// Only the pages that are touched take memory.
constexpr size_t kIsolatedStackBytes = size_t{64} << 20;
constexpr size_t kSignalStackBytes = size_t{64} << 10;
// Larger than any frame, so that an overflow cannot skip it.
constexpr size_t kStackGuardBytes = size_t{1} << 20;

struct Isolation {
  const CancelFlag* cancel = nullptr;
  const Isolation* outer = nullptr;
  const char* failed_condition = nullptr;
  const char* failed_file = nullptr;
  int failed_line = 0;
};

thread_local Isolation* current_isolation = nullptr;

// Not derived from std::exception, so that no handler of a library's errors takes them.
struct WorkCancelled {};
struct WorkCrashed {
  int signal;
};

// The handler of a stack overflow cannot run on the stack that overflowed.
class SignalStack {
 public:
  SignalStack() : memory_(new char[kSignalStackBytes]) {
    stack_t stack{};
    stack.ss_sp = memory_.get();
    stack.ss_size = kSignalStackBytes;
    ::sigaltstack(&stack, &previous_);
  }
  SignalStack(const SignalStack&) = delete;
  SignalStack& operator=(const SignalStack&) = delete;
  ~SignalStack() { ::sigaltstack(&previous_, nullptr); }

 private:
  std::unique_ptr<char[]> memory_;
  stack_t previous_{};
};

struct StackJob {
  llvm::function_ref<void()> work;
  Isolation* isolation;
  std::exception_ptr escaped;

  void run() {
    current_isolation = isolation;
    const auto catching = [this] {
      try {
        work();
      } catch (...) {
        escaped = std::current_exception();
      }
    };
    if (isolation == nullptr) return catching();
    const SignalStack signal_stack;
    llvm::CrashRecoveryContext recovery;
    constexpr int kShellSignalBase = 128;
    if (!recovery.RunSafely(catching))
      escaped = std::make_exception_ptr(WorkCrashed{recovery.RetCode - kShellSignalBase});
  }
};

// Unlike llvm::thread, this reports a failure to start instead of aborting, and sets the size of the guard.
void run_job(size_t stack_bytes, StackJob job) {
  pthread_attr_t attributes;
  ::pthread_attr_init(&attributes);
  ::pthread_attr_setstacksize(&attributes, stack_bytes);
  ::pthread_attr_setguardsize(&attributes, kStackGuardBytes);
  const auto start = [](void* argument) -> void* {
    static_cast<StackJob*>(argument)->run();
    return nullptr;
  };
  pthread_t thread{};
  const int error = ::pthread_create(&thread, &attributes, start, &job);
  ::pthread_attr_destroy(&attributes);
  if (error != 0) throw std::system_error(error, std::generic_category(), "cannot start a thread");
  ::pthread_join(thread, nullptr);
  if (job.escaped) std::rethrow_exception(job.escaped);
}

}  // namespace

void enable_crash_recovery() {
  llvm::CrashRecoveryContext::Enable();
  struct sigaction action {};
  ::sigaction(SIGSEGV, nullptr, &action);
  action.sa_flags |= SA_ONSTACK;
  ::sigaction(SIGSEGV, &action, nullptr);
}

IsolatedResult run_isolated(llvm::function_ref<void()> work, const CancelFlag* cancel) {
  using Kind = IsolatedResult::Kind;
  Isolation isolation{cancel, current_isolation};
  try {
    run_job(kIsolatedStackBytes, {work, &isolation, {}});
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

void run_on_stack(size_t bytes, llvm::function_ref<void()> work) { run_job(bytes, {work, current_isolation, {}}); }

bool is_isolated() { return current_isolation != nullptr; }

void cancellation_point() {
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
