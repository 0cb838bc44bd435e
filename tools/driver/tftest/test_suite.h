// Runs the test files of a directory (docs/reference/testing.md). Like `Run`, it prints nothing and handles no signal.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "runtime/redact/secret_filter.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

// In the order of precedence: a file has the highest status of its runs.
enum class TestStatus : uint8_t { Pending, Skip, Pass, Fail, Error };

struct TestSettings {
  std::string test_directory = "tests";
  std::vector<std::string> filters;  // names of test files; none: all
  std::vector<frontend::VarArgument> variables;
  unsigned parallelism = 10;  // of the operations of one run, and of parallel runs
  bool verbose = false;       // the plans and states of the runs are shown
  bool cleanup = false;       // clean_up() is called instead of run()
};

struct TestHost : Host {
  provider::RunLog* log = nullptr;
};

// The values in an assertion that failed, as text. They hold nothing that is marked.
struct AssertionValues {
  SourceRange condition;
  std::string message;
  std::vector<std::pair<std::string, std::string>> references;  // as written, and the value
  std::optional<std::pair<std::string, std::string>> compared;  // the operands of `==`
};

struct RunReport {
  std::string name;
  TestStatus status = TestStatus::Pending;
  Diagnostics diags;
  size_t assertions = 0;
  std::vector<AssertionValues> failed;
  std::optional<std::chrono::system_clock::time_point> started;
  std::chrono::steady_clock::duration elapsed{};
};

// The outcome of destroying one state.
struct CleanupReport {
  struct Object {
    std::string address;
    std::string deposed;
  };
  std::string file;
  std::string run;  // the last one that was applied to the state
  Diagnostics diags;
  std::vector<Object> left;
  std::string state_file;  // that records them; empty if none does
};

struct FileReport {
  std::string name;
  TestStatus status = TestStatus::Pending;
  std::vector<RunReport> runs;
  Diagnostics diags;  // of no single run
  std::vector<CleanupReport> cleanups;
  bool interrupted = false;
};

// What a run produced: the plan of `command = plan`, else the state. Both may be null after an error.
struct RunProducts {
  const runtime::Plan* plan = nullptr;
  const runtime::State* state = nullptr;
  provider::Registry* providers = nullptr;
  // For any text made of them, since the secrets of a test file have no marks.
  const runtime::SecretFilter* secrets = nullptr;
};

// All calls come on the thread that called TestSuite::run().
class TestObserver {
 public:
  virtual ~TestObserver() = default;
  virtual void file_started(const FileReport& file) = 0;
  virtual void run_started(const FileReport& file, const RunReport& run) = 0;
  virtual void run_finished(const FileReport& file, const RunReport& run, const RunProducts& products) = 0;
  virtual void teardown_started(const FileReport& file) = 0;
  virtual void cleanup_started(const FileReport& file, const RunReport& run) = 0;
  virtual void cleanup_finished(const CleanupReport& cleanup) = 0;
  virtual void file_finished(const FileReport& file) = 0;
  // Every few seconds while a run or its clean-up lasts.
  virtual void still_running(const FileReport& file, const RunReport& run, bool cleanup,
                             std::chrono::steady_clock::duration elapsed) = 0;
  virtual void interrupted(int count) = 0;
};

struct SuiteContext;

class TestSuite {
 public:
  // Loads the configuration and its test files. No provider is started yet.
  TestSuite(TestSettings settings, TestHost host);
  ~TestSuite();

  // False after errors, which are in the compilation's diagnostics.
  bool prepare();
  // After prepare(). The first interrupt ends the runs and cleans up; the second ends the clean-up too.
  TestStatus run(TestObserver& observer);
  // After prepare(), instead of run(): destroys what earlier invocations left behind. Returns the number of states that
  // it found, and sets `status`.
  size_t clean_up(TestObserver& observer, TestStatus& status);

  // The files that are selected, in the order in which they run.
  const std::vector<FileReport>& files() const { return files_; }
  Compilation& compilation();

 private:
  std::unique_ptr<SuiteContext> context_;
  std::vector<FileReport> files_;
};

}  // namespace pravo::driver
