#include "ir/base/stacks.h"

#include <pthread.h>

#include <condition_variable>
#include <csignal>
#include <exception>
#include <memory>
#include <mutex>
#include <system_error>

#include <llvm/Support/CrashRecoveryContext.h>

#include "ir/base/isolation.h"

namespace pravo {

namespace {

// Only the pages that are touched take memory.
constexpr size_t kIsolatedStackBytes = size_t{64} << 20;
constexpr size_t kSignalStackBytes = size_t{64} << 10;
// Larger than any frame, so that an overflow cannot skip it.
constexpr size_t kStackGuardBytes = size_t{1} << 20;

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
  bool recovers;
  std::exception_ptr escaped;

  void run() {
    const auto catching = [this] {
      try {
        work();
      } catch (...) {
        escaped = std::current_exception();
      }
    };
    if (!recovers) return catching();
    const SignalStack signal_stack;
    llvm::CrashRecoveryContext recovery;
    constexpr int kShellSignalBase = 128;
    if (!recovery.RunSafely(catching))
      escaped = std::make_exception_ptr(WorkCrashed{recovery.RetCode - kShellSignalBase});
  }
};

// Unlike llvm::thread, this reports a failure to start instead of aborting, and sets the size of the guard.
pthread_t start_with_stack(size_t stack_bytes, void* (*start)(void*), void* argument) {
  pthread_attr_t attributes;
  ::pthread_attr_init(&attributes);
  ::pthread_attr_setstacksize(&attributes, stack_bytes);
  ::pthread_attr_setguardsize(&attributes, kStackGuardBytes);
  pthread_t thread{};
  const int error = ::pthread_create(&thread, &attributes, start, argument);
  ::pthread_attr_destroy(&attributes);
  if (error != 0) throw std::system_error(error, std::generic_category(), "cannot start a thread");
  return thread;
}

// A thread that runs one job after the other. A new thread for each would spend more time in the allocator, taking
// over the memory of its predecessors, than on the check of a slice.
class JobThread {
 public:
  explicit JobThread(size_t stack_bytes) : thread_(start_with_stack(stack_bytes, serve, this)) {}
  JobThread(const JobThread&) = delete;
  JobThread& operator=(const JobThread&) = delete;
  ~JobThread() {
    {
      const std::lock_guard lock(mutex_);
      stopping_ = true;
    }
    changed_.notify_all();
    ::pthread_join(thread_, nullptr);
  }

  void run(StackJob job) {
    std::unique_lock lock(mutex_);
    job_ = &job;
    changed_.notify_all();
    changed_.wait(lock, [this] { return job_ == nullptr; });
    if (job.escaped) std::rethrow_exception(job.escaped);
  }

 private:
  static void* serve(void* argument) {
    auto& self = *static_cast<JobThread*>(argument);
    std::unique_lock lock(self.mutex_);
    while (true) {
      self.changed_.wait(lock, [&] { return self.job_ != nullptr || self.stopping_; });
      if (self.stopping_) return nullptr;
      self.job_->run();
      self.job_ = nullptr;
      self.changed_.notify_all();
    }
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  StackJob* job_ = nullptr;
  bool stopping_ = false;
  const pthread_t thread_;  // last, since it starts at once
};

thread_local std::unique_ptr<JobThread> isolated_thread;

}  // namespace

void enable_crash_recovery() {
  llvm::CrashRecoveryContext::Enable();
  struct sigaction action {};
  ::sigaction(SIGSEGV, nullptr, &action);
  action.sa_flags |= SA_ONSTACK;
  ::sigaction(SIGSEGV, &action, nullptr);
}

void run_on_kept_stack(llvm::function_ref<void()> work) {
  if (isolated_thread == nullptr) isolated_thread = std::make_unique<JobThread>(kIsolatedStackBytes);
  try {
    isolated_thread->run({work, true, {}});
  } catch (const WorkCrashed&) {
    // Its thread-local variables may refer to frames that are gone.
    isolated_thread = nullptr;
    throw;
  }
}

void run_on_new_stack(size_t bytes, bool recovers, llvm::function_ref<void()> work) {
  JobThread(bytes).run({work, recovers, {}});
}

}  // namespace pravo
