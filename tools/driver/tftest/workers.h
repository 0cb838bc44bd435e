// Threads for the runs and clean-ups of a test suite. The runner's thread stays free to report and to watch for
// interrupts.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <thread>
#include <vector>

#include "passes/analysis/secret_sources.h"
#include "tools/driver/tftest/prepared_run.h"
#include "tools/driver/tftest/suite_context.h"

namespace pravo::driver {

// What one thread at a time may use. It is reused by later jobs.
class TestWorker {
 public:
  explicit TestWorker(const SuiteContext& suite);

  provider::Registry& providers() { return providers_; }
  bool is_verbose() const { return suite_.settings.verbose; }
  CreatedObjects& created() const { return suite_.created; }
  // `hooks` must outlive the context.
  runtime::RunContext context(const PreparedRun& run, runtime::TestHooks& hooks);
  // Asks the providers about every block of the module, also those without instances. Only the first call for a module
  // does the work. False after errors.
  bool validate(const PreparedRun& run, const runtime::RunContext& context, Diagnostics& diags);

 private:
  const SuiteContext& suite_;
  TemplateCompiler templates_;
  provider::Registry providers_;
  std::map<const TestedModule*, std::shared_ptr<runtime::Order>> orders_;
  std::set<const TestedModule*> valid_;
  passes::SecretNames secret_names_;
  std::optional<passes::SecretSources> secret_sources_;  // of the current run, if its plan is shown
};

class TestWorkers {
 public:
  struct Job {
    std::function<void(TestWorker&)> work;                           // on another thread
    std::function<void(TestWorker&)> finish;                         // then on the runner's
    std::function<void(std::chrono::steady_clock::duration)> still;  // on the runner's, every two seconds
  };

  TestWorkers(SuiteContext& suite, TestObserver& observer) : suite_(suite), observer_(observer) {}
  ~TestWorkers();

  bool idle() const { return running_.empty(); }
  // How many more jobs may start.
  size_t room() const;
  void start(Job job);
  // Until a job is finished. There must be one.
  void wait();
  // While nothing runs: whether the next jobs are clean-ups, which only a second interrupt stops.
  void set_cleaning(bool cleaning);
  // Passes interrupts on to the observer and the operations, and returns their number.
  int poll_interrupts();

 private:
  struct Running {
    Job job;
    std::unique_ptr<TestWorker> worker;
    std::thread thread;
    std::chrono::steady_clock::time_point started;
    std::chrono::steady_clock::time_point reported;
    bool done = false;  // guarded by mutex_
  };

  SuiteContext& suite_;
  TestObserver& observer_;
  std::vector<std::unique_ptr<TestWorker>> free_;
  std::list<Running> running_;
  std::mutex mutex_;
  std::condition_variable finished_;
  bool cleaning_ = false;
  int announced_ = 0;
};

}  // namespace pravo::driver
